// One case each for logs, lessons and diagnosis, for the quick set. The others are in logs.test.mjs, course.test.mjs
// and diagnosis.test.mjs.
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { LESSON, lessonOf, monStat, openLogs } from "./states.mjs";

const withPage = harness();

test("several logs are one run: findings with their lines, the stage, and time", () =>
  withPage({}, async (page) => {
    await page.open("?autoplay=0&scenario=cold-start");
    const view = await openLogs(page);
    await view.getByRole("heading", { name: "5 elections in 65 s." }).waitFor();
    const stop = view.getByRole("listitem").filter({ hasText: "mon.b stopped without a word" }).first();
    await stop.getByText("2 lines").click();
    await stop.getByText(/^mon\.[abc]\.log\.gz:\d+$/).first().waitFor();
    await stop.getByText("systemctl status ceph-mon@b", { exact: true }).waitFor();

    await view.getByRole("heading", { name: /^Map updates blocked for/ }).waitFor();
    const mon = (name) => view.getByRole("button", { name: new RegExp(`^mon\\.${name}`) });
    await mon("b").and(view.getByRole("button", { name: /down.*concluded/ })).waitFor();

    // By keyboard to what came of it.
    await view.press("ArrowRight");
    await view.press("ArrowRight");
    await view.getByRole("heading", { name: /^mon\.c leads/ }).or(view.getByText("03:24:54")).first().waitFor();
    await view.press("End");
    await view.getByRole("heading", { name: /^mon\.c leads/ }).waitFor();

    // One monitor's own story.
    await mon("b").press("Enter");
    await view.getByText("mon.b won epoch 14 with mon.d and mon.e.").waitFor();
    const things = view.getByRole("button", { name: /^\d\d:\d\d:\d\d$/ });
    const own = await things.count();
    await view.getByRole("button", { name: "All monitors" }).click();
    await page.until(async () => (await things.count()) > own, "the others' things are there again");

    await view.getByRole("button", { name: "Simulate a run like this" }).click();
    await page.region.getByText("This run is simulated.").waitFor();
    page.assertNoComplaints();
  }));

test("a lesson is taken by keyboard, and by a clicker", () =>
  withPage({}, async (page) => {
    await page.open(LESSON);
    const { story, heading, button } = lessonOf(page);
    const { keyboard } = page.page;
    await button("Continue").press("Enter");
    await heading("When do the others notice?").waitFor();
    await button("in 7 to 10 s").press("Enter");
    await story.getByText("Right: in 7 to 10 s.").waitFor();
    await button("Continue").press("Enter");
    await heading("Who will lead?").waitFor();
    await page.monitor("c").press("Enter");
    await story.getByText("You said: mon.c. The run says: mon.b.").waitFor();
    await keyboard.press("PageDown");
    await story.getByText("mon.a was started again").waitFor();
    await keyboard.press("PageUp");
    await story.getByText("the lowest rank that is alive").waitFor();
    page.assertNoComplaints();
  }));

test("a cluster without a quorum is told whom to start, and shows that it helps", () =>
  withPage({ clock: "manual" }, async (page) => {
    // A mail is around it.
    const diagnosis = await page.diagnose(`> Hi all,\n> ceph mon stat says:\n> ${monStat("0,1 a,b")}\n> Any idea?`);
    await diagnosis.getByRole("heading", { name: /^No quorum: only 2 of 5 monitors were heard from/ }).waitFor();
    await diagnosis.getByText("If they are down, start mon.c, mon.d or mon.e: any one of them is enough.").waitFor();
    await diagnosis.getByText("systemctl status ceph-mon@c").waitFor();
    await diagnosis.getByRole("radio", { name: "cephadm" }).check();
    await diagnosis.getByText("systemctl status ceph-FSID@mon.c").waitFor();
    await diagnosis.getByText("Too few monitors are left").click();
    await diagnosis.getByText("A quorum needs more than half of those in").waitFor();

    await diagnosis.getByRole("button", { name: "Start mon.c", exact: true }).click();
    await page.page.evaluate(() => document.querySelector("mon-scope").cluster.runUntil(18_000));
    await page.expectMonitor("a", "leader");
    await page.expectMonitor("c", "peon");
    // It can still be read on.
    await diagnosis.getByText("If they are down, start mon.c, mon.d or mon.e: any one of them is enough.").waitFor();
    page.assertNoComplaints();
  }));
