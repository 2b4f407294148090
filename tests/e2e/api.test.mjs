// The JavaScript API, as another page's program uses it: `import init, { Cluster } from "./monscope.js"`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { harness } from "./harness.mjs";
import { SMOKE } from "./variants.mjs";

const withPage = harness();

/** Evaluates `use` in a page that has nothing but the API; gives what it returns. */
async function withApi(use) {
  /** @type {any} */
  let answer;
  await withPage({}, async (page) => {
    await page.openFixture("blank.html");
    await page.page.evaluate(async () => {
      window.api = await import("/docs/monscope/monscope.js");
      await window.api.default();
      window.start = new window.api.Cluster({ monscope: 1, monitors: 5, seed: 42 });
      /** What a call throws, as plain values. */
      window.refusal = (call) => {
        try {
          call();
        } catch (error) {
          const { name, message, path, line, column } = error;
          return { name, message, path, line, column, known: error instanceof window.api.MonscopeError };
        }
        return undefined;
      };
    });
    answer = await page.page.evaluate(use);
    page.assertNoComplaints();
  });
  return answer;
}

test("a cluster runs, is steered and travels in time, both ways", SMOKE, async () => {
  const seen = await withApi(() => {
    const c = window.start;
    const first = c.step();
    const ran = c.runUntil(30_000);
    const elected = c.snapshot();
    const killed = c.apply({ do: "kill", mon: 0 });
    const later = c.runUntil(60_000);
    const then = c.snapshot();
    c.seek(30_000);
    const back = c.snapshot();
    c.seek(60_000);
    const forth = c.snapshot();
    return { first, ran: ran.length, elected, killed, later: later.map((event) => event.kind), then, back, forth };
  });
  assert.equal(seen.first.kind, "user");
  assert.ok(seen.ran > 100);
  assert.deepEqual([seen.elected.at_ms, seen.elected.leader, seen.elected.quorum], [30_000, 0, [0, 1, 2, 3, 4]]);
  assert.deepEqual([seen.killed.do, seen.killed.mon, seen.killed.at_ms], ["kill", 0, 30_000]);
  assert.ok(seen.later.includes("victory"));
  assert.deepEqual([seen.then.leader, seen.then.quorum], [1, [1, 2, 3, 4]]);
  assert.equal(seen.back.at_ms, 30_000);
  assert.equal(seen.back.monitors[0].up, false, "the kill belongs to that instant");
  assert.deepEqual(seen.forth, seen.then);
});

test("a snapshot has what the interface promises, in plain values only", SMOKE, async () => {
  const { snapshot, events, strange } = await withApi(() => {
    const c = window.start;
    c.runUntil(11_000);
    const [snapshot, events] = [c.snapshot(), c.events({ from_ms: 0 })];
    const strange = [];
    const look = (value, path) => {
      const isPlain = ["string", "boolean"].includes(typeof value) || value === null || Number.isFinite(value);
      if (isPlain) return;
      const prototype = value && typeof value === "object" && Object.getPrototypeOf(value);
      if (prototype !== Object.prototype && prototype !== Array.prototype) strange.push(path);
      else for (const [name, inside] of Object.entries(value)) look(inside, `${path}.${name}`);
    };
    look({ snapshot, events, scenario: c.scenario() }, "");
    return { snapshot, events, strange };
  });
  assert.deepEqual(strange, []);
  const promised = (object, names) => assert.deepEqual(names.filter((name) => !(name in object)), []);
  promised(snapshot, ["at_ms", "leader", "leaders", "quorum", "epoch", "monitors", "messages", "links", "violations"]);
  const fields =
    "rank name state epoch leader quorum electing_me leader_acked acked_me participating has_ever_joined " +
      "outside_quorum " +
    "timers up paused";
  for (const monitor of snapshot.monitors) promised(monitor, fields.split(" "));
  for (const event of events) promised(event, ["id", "at_ms", "kind", "branch", "path", "cause"]);
  assert.deepEqual(
    events.map((event) => event.id),
    events.map((_, index) => index + 1),
  );
});

test("a snapshot describes the messages in flight and the cut links", SMOKE, async () => {
  const { messages, links } = await withApi(() => {
    const cluster = new window.api.Cluster("monitors 3\nlatency 50ms..50ms\nat 1ms cut 0 - 1");
    cluster.runUntil(10);
    return cluster.snapshot();
  });
  const message = messages.find(({ from, to }) => from === 0 && to === 2);
  assert.deepEqual(message, { id: message.id, kind: "probe", from: 0, to: 2, ordinal: 1, epoch: null, due_ms: 50 });
  const link = links.find(({ from, to }) => from === 0 && to === 1);
  assert.deepEqual(Object.keys(link), ["from", "to", "cut", "how", "state", "retry_ms"]);
  assert.equal(link.cut, true);
});

test("the document of a run replays it, what was done by hand included", SMOKE, async () => {
  const { same, document, seed } = await withApi(() => {
    const { Cluster } = window.api;
    const c = new Cluster("monitors 5\nseed 18446744073709551615\nat 12s kill 0");
    c.runUntil(20_000);
    c.apply({ do: "partition", groups: [[1, 2], [3, 4]] });
    c.runUntil(50_000.125);
    const document = c.scenario();
    const again = new Cluster(document);
    again.runUntil(50_000.125);
    const text = (cluster) => JSON.stringify([cluster.snapshot(), cluster.events({ from_ms: 0 })]);
    return { same: text(c) === text(again), document, seed: again.scenario().seed };
  });
  assert.ok(same);
  assert.deepEqual(document.script.at(-1), { at_ms: 20_000, do: "partition", groups: [[1, 2], [3, 4]], by: "user" });
  assert.equal(seed, "18446744073709551615");
});

test("wrong arguments throw a MonscopeError with a path, and change nothing", SMOKE, async () => {
  const { refused, same } = await withApi(() => {
    const { Cluster } = window.api;
    const c = window.start;
    c.runUntil(12_000);
    const seen = () => JSON.stringify([c.snapshot(), c.scenario(), c.events()]);
    const before = seen();
    const cyclic = { do: "kill" };
    cyclic.mon = cyclic;
    const calls = {
      "no document": () => new Cluster(),
      "a number": () => new Cluster(5),
      "an empty object": () => new Cluster({}),
      monitors: () => new Cluster({ monscope: 1, monitors: "many" }),
      "script[1].do": () =>
        new Cluster({ monscope: 1, monitors: 3, script: [{ at_ms: 0, do: "boot" }, { at_ms: 1, do: "kil", mon: 0 }] }),
      seed: () => new Cluster({ monscope: 1, monitors: 3, seed: NaN }),
      title: () => new Cluster({ monscope: 1, monitors: 3, title: () => "x" }),
      text: () => new Cluster("monitors 3\nat 1s kil 0"),
      do: () => c.apply({ do: "explode" }),
      mon: () => c.apply({ do: "kill", mon: 7 }),
      nothing: () => c.apply(),
      cyclic: () => c.apply(cyclic),
      at_ms: () => c.runUntil("soon"),
      "at_ms, missing": () => c.runUntil(),
      "at_ms, below zero": () => c.seek(-1),
      "at_ms, endless": () => c.seek(Infinity),
      from_ms: () => c.events({ from_ms: null, to_ms: 5, since: 3 }),
    };
    const refused = Object.entries(calls).map(([name, call]) => [name, window.refusal(call)]);
    return { refused, same: seen() === before };
  });
  assert.ok(same);
  for (const [name, error] of refused) {
    const said = error?.known && error.name === "MonscopeError" && error.message.length > 10;
    assert.ok(said, `${name}: ${error?.message}`);
  }
  const errors = Object.fromEntries(refused);
  for (const path of ["monitors", "script[1].do", "seed", "title", "do", "mon", "at_ms"]) {
    assert.equal(errors[path].path, path);
  }
  assert.equal(errors["script[1].do"].line, null, "an object has no lines");
  assert.deepEqual([errors.text.line, errors.text.column], [2, 7]);
  assert.match(errors.text.message, /^line 2, column 7: `kil` is not an action; did you mean `kill`\?/);
});

test("a freed cluster says so", SMOKE, async () => {
  const gone = await withApi(() => {
    window.start.free();
    window.start.free();
    return window.refusal(() => window.start.step());
  });
  assert.match(gone.message, /^this cluster no longer exists/);
});

test("without init() it says what to do", SMOKE, () =>
  withPage({}, async (page) => {
    await page.openFixture("blank.html");
    const message = await page.page.evaluate(async () => {
      const { Cluster, MonscopeError } = await import("/docs/monscope/monscope.js");
      try {
        return new Cluster({ monscope: 1, monitors: 5 });
      } catch (error) {
        return error instanceof MonscopeError && error.message;
      }
    });
    assert.match(message, /`await init\(\)` first/);
  }));

test("a long run gives all of its events, and null stands for the end", SMOKE, async () => {
  const { ids, at, later, ends } = await withApi(() => {
    const c = window.start;
    const ids = c.runUntil(7_200_000).map((event) => event.id);
    c.seek(300_000_000);
    const later = c.events({ from_ms: 7_200_000 }).length;
    const none = new window.api.Cluster("monitors 1\nmon a starts down");
    return { ids, at: c.snapshot().at_ms, later, ends: [none.step()?.kind, none.step()] };
  });
  assert.ok(ids.length > 20_000);
  assert.ok(ids.every((id, index) => id === index + 1));
  assert.equal(at, 300_000_000);
  assert.equal(later, 500_000, "as many as are given at once");
  assert.deepEqual(ends, ["user", null]);
});

test("every action can be applied, and its event names it", SMOKE, async () => {
  const { actions, events } = await withApi(() => {
    const link = { from: 0, to: 1 };
    const message = { message: "lease", ...link, ordinal: 999 };
    const onMonitor = (mon, names) => names.map((name) => ({ do: name, mon }));
    const actions = [
      { do: "set_strategy", strategy: "disallow" },
      ...onMonitor("mon.e", ["disallow", "allow", "quorum_exit", "quorum_enter"]),
      { do: "cut", ...link, both: true, how: "reset" },
      { do: "heal", ...link, both: true },
      { do: "partition", groups: [[0, 1], ["c", "mon.d", 4]], how: "drop" },
      { do: "heal" },
      { do: "latency", latency_ms: [5, 9], ...link },
      { do: "loss", loss: 0 },
      { do: "commit", n: 1, mon: 1 },
      ...["drop", "duplicate", "deliver"].map((name) => ({ do: name, ...message })),
      { do: "delay", ...message, delay_ms: 1.5 },
      ...onMonitor([3], ["pause", "resume", "terminate", "boot", "wipe"]),
      { do: "kill", mon: 3, how: "host" },
      ...onMonitor("d", ["restart", "remove", "add"]),
    ];
    const cluster = new window.api.Cluster("edition modern\nmonitors 5");
    cluster.runUntil(10_000);
    return { actions, events: actions.map((action) => cluster.apply(action)) };
  });
  assert.deepEqual(events.map((event) => [event.kind, event.do]), actions.map((action) => ["user", action.do]));
  assert.equal(events.find((event) => event.do === "restart").action, "restart 3");
});

test("after a removal, rank and monitor fields differ, and events() selects by time and id", SMOKE, async () => {
  const { snapshot, all, selected } = await withApi(async () => {
    // A second call is harmless.
    await window.api.default();
    const script = [{ at_ms: 10_000, do: "remove", mon: 0 }];
    const cluster = new window.api.Cluster(JSON.stringify({ monscope: 1, monitors: 4, script }));
    const all = cluster.runUntil(60_000);
    const after = all.find((event) => event.do === "remove").id;
    return { snapshot: cluster.snapshot(), all, selected: cluster.events({ from_ms: 5_000, to_ms: 20_000, after }) };
  });
  const { leader, leader_mon, quorum, quorum_mons, monitors } = snapshot;
  assert.deepEqual([leader, leader_mon, quorum, quorum_mons], [0, 1, [0, 1, 2], [1, 2, 3]]);
  assert.deepEqual(monitors.map(({ mon }) => mon), [0, 1, 2, 3]);

  const afterRemoval = all.slice(all.findIndex((event) => event.do === "remove") + 1);
  assert.deepEqual(selected, afterRemoval.filter(({ at_ms }) => at_ms <= 20_000));
});

test("an episode is undecided until its conclusion, and can end without a quorum", SMOKE, async () => {
  const { early, late } = await withApi(() => {
    const cluster = new window.api.Cluster("monitors 3\nat 20s kill a\nat 120s kill b");
    cluster.runUntil(21_000);
    const early = cluster.episodes().at(-1);
    cluster.runUntil(240_000);
    return { early, late: cluster.episodes() };
  });
  const summary = ({ from_ms, outcome, leader_mon, quorum_mons }) => [from_ms, outcome, leader_mon, quorum_mons];
  assert.deepEqual([summary(early), early.conclusion], [[20_000, "undecided", null, []], null]);
  assert.deepEqual(late.map(summary), [
    [0, "quorum", 0, [0, 1, 2]],
    [20_000, "quorum", 1, [1, 2]],
    [120_000, "no_quorum", null, []],
  ]);
});

test("entry.js has the API, and defines the element", SMOKE, () =>
  withPage({}, async (page) => {
    await page.openFixture("blank.html");
    const types = await page.page.evaluate(async () => {
      const { default: init, Cluster, MonscopeError } = await import("/docs/monscope/entry.js");
      return [init, Cluster, MonscopeError, customElements.get("mon-scope")].map((value) => typeof value);
    });
    assert.deepEqual(types, Array(4).fill("function"));
    page.assertNoComplaints();
  }));

test("a cluster reads status output with the same reader as the page", SMOKE, async () => {
  const names = await withApi(() => {
    const quoted = "> $ ceph -s\n>   services:\n>     mon: 3 daemons, quorum elm,oak (age 5m), out of quorum: yew\n";
    return new window.api.Cluster(quoted).snapshot().monitors.map(({ name }) => name);
  });
  assert.deepEqual(names, ["elm", "oak", "yew"]);
});
