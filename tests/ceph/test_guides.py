"""Follows the procedures of docs/troubleshooting.md against real monitors, with the commands as printed."""

from __future__ import annotations

import os
import re
import signal
import time
from concurrent.futures import ThreadPoolExecutor
from itertools import permutations

import cluster
import faults
from guide import Guide, rename
from shell import Shell, run

TIMED_OUT = 124
UNSAFE = 16  # `ok-to-stop` refuses with EBUSY.
NO_SOCKET = 22  # `ceph daemon` exits with EINVAL when it cannot connect.

TOO_FEW = Guide("No quorum")
OUTSIDE = Guide("A monitor is out of quorum")
ELECTIONS = Guide("Repeated elections")
FLAPPING = Guide("A monitor is flapping")
CLOCK_SKEW = Guide("Clock skew")
LOST = Guide("Most monitors are permanently lost")
MAINTENANCE = Guide("Restart, upgrade, add or remove a monitor")
CHECK, RESTART, ADD, REMOVE, REMOVE_ONE_OF_TWO, STRETCH = 1, 2, 3, 4, 5, 6
# The steps of the check before a stop.
UPGRADE, HEALTH, MAJORITY, LINKS, ASK_EACH = 1, 2, 3, 4, 5


def passes(step: int, name: str, members: str) -> bool:
    """Runs one step of the check before stopping a monitor, and judges its output as the guide says."""
    commands = MAINTENANCE.step(step, CHECK)
    if step == LINKS:
        links = permutations(members.replace(name, ""), 2)
        commands = [over_link(command, *link) for link in links for command in commands]
        return all(run(command, check=False).status == 0 for command in commands)

    results = [run(rename(command, {"c": name}), check=False) for command in commands]
    if any(result.status != 0 for result in results):
        return False

    output = results[0].output
    if step == UPGRADE:
        return len(set(re.findall(r"ceph version \S+", output))) == 1
    if step == HEALTH:
        return "MON_" not in output
    if step == MAJORITY:
        listed = set(re.findall(r"^\d+: \S+ mon\.(\w+)", output, re.MULTILINE))
        cannot_lead = ",".join(re.findall(r"^(?:disallowed_leaders|tiebreaker_mon) (\S+)", output, re.MULTILINE))
        return len(listed) >= 3 and bool(listed - {name, *cannot_lead.split(",")})
    return output.splitlines()[-1] == "PASS"


def over_link(command: str, source: str, destination: str) -> str:
    """The monitors share one host, so a source address stands in for running the command on another one."""
    program, arguments = command.replace("10.0.0.2", cluster.ADDRESSES[destination]).split(" ", 1)
    option = {"nc": "-s", "ping": "-I"}[program]
    return f"{program} {option} {cluster.ADDRESSES[source]} {arguments}"


def failed_steps(name: str, members: str = cluster.MONITORS) -> set[int]:
    """Starts all steps at once. Otherwise, a step that times out would give Ceph time to notice a fault."""
    steps = (UPGRADE, HEALTH, MAJORITY, LINKS, ASK_EACH)
    with ThreadPoolExecutor(len(steps)) as pool:
        outcomes = {step: pool.submit(passes, step, name, members) for step in steps}
    return {step for step, outcome in outcomes.items() if not outcome.result()}


def wait_for_check(name: str, members: str = cluster.MONITORS, failing: set[int] | None = None) -> None:
    """Repeats the check until exactly these steps fail. Health checks lag behind the quorum."""
    expected = failing or set()
    description = f"the check for mon.{name} to " + (f"fail only at {expected}" if expected else "pass")
    cluster.wait_until(lambda: failed_steps(name, members) == expected, description)


class GuideTest(cluster.ClusterTest):
    def setUp(self) -> None:
        super().setUp()
        self.shell = Shell()
        self.addCleanup(self.shell.close)

    def follow(self, commands: list[str], expect: dict[str, int] | None = None, **names: str) -> str:
        """Runs the commands and returns their output. `c="b"` runs them for mon.b instead of the guide's mon.c.

        Each command must succeed, unless it contains a key of `expect`, whose value is then its exit status.
        """
        output = ""
        for command in commands:
            expected = next((status for text, status in (expect or {}).items() if text in command), 0)
            result = self.shell.run(rename(command, names), check=False)
            self.assertEqual(result.status, expected, f"\n{result}\n{cluster.describe()}")
            output += result.output
        return output

    def assert_quorum(self, members: str) -> None:
        """The quorum forms, and it accepts an update."""
        cluster.wait_for_quorum(members)
        run("timeout 60 ceph config-key set test/quorum restored")


class TooFewMonitors(GuideTest):
    def test_start_after_majority_loss(self) -> None:
        faults.kill_majority()
        self.assertIn('"state": "probing"', self.follow(TOO_FEW.step(1), c="a"))
        for name in "bc":
            self.assertIn("Connection refused", self.follow(TOO_FEW.step(1), {"mon_status": NO_SOCKET}, c=name))
            self.follow(TOO_FEW.step(3), c=name)
        self.assert_quorum("abc")
        self.follow(TOO_FEW.step(5))
        self.assertIn("quorum a,b,c", self.follow(TOO_FEW.step(6)))

    def test_restart_hung_monitor(self) -> None:
        faults.hang_and_kill()
        self.assertEqual(self.follow(TOO_FEW.step(1), {"mon_status": TIMED_OUT}), "")
        self.follow(TOO_FEW.step(4), {"ok-to-stop": TIMED_OUT})
        self.follow(TOO_FEW.step(3))
        self.assert_quorum("ac")


class OneMonitorOutside(GuideTest):
    def inspect(self, expect: dict[str, int] | None = None) -> str:
        return self.follow(OUTSIDE.block("but mon.c is not in it"), expect)

    def key_checksums(self) -> set[str]:
        checksums = re.findall(r"[0-9a-f]{64}", self.follow(OUTSIDE.block("If the checksums differ")))
        self.assertEqual(len(checksums), 2)
        return set(checksums)

    def rebuild_store(self) -> None:
        for step in range(1, 7):
            self.follow(OUTSIDE.step(step))
        self.assert_quorum("abc")

    def test_restart_hung_monitor(self) -> None:
        faults.hang()
        self.follow(OUTSIDE.block("the monitor is hung"))
        self.follow(OUTSIDE.block("the monitor is down"))
        self.assert_quorum("abc")

    def test_quorum_enter(self) -> None:
        faults.exit_quorum()
        self.assertIn('"state": "electing"', self.inspect())
        self.assertLess(cluster.mon_status("c")["election_epoch"], cluster.mon_status("a")["election_epoch"])
        self.follow(OUTSIDE.block("connection to each of the other monitors"))
        self.follow(OUTSIDE.block("may have run `quorum exit`"))
        self.assert_quorum("abc")

    def test_fix_store_owner(self) -> None:
        faults.give_store_to_root()
        self.assertIn("error opening mon data directory", self.inspect({"mon_status": NO_SOCKET}))
        self.follow(OUTSIDE.block("error opening mon data directory"))
        self.follow(OUTSIDE.block("the monitor is down"))
        self.assert_quorum("abc")

    def test_rebuild_store_with_wrong_key(self) -> None:
        faults.change_key()
        self.assertIn("could not decrypt ticket", self.inspect())
        self.assertEqual(len(self.key_checksums()), 2)
        self.rebuild_store()
        self.assertEqual(len(self.key_checksums()), 1)

    def test_rebuild_diverged_store(self) -> None:
        faults.diverge_store()
        scrub, list_errors = OUTSIDE.block("To repeat the comparison")
        self.follow([scrub])
        # The results reach the cluster log after the command returns. The first one is from `diverge_store`.
        cluster.wait_until(lambda: self.follow([list_errors]).count("mon.2 ScrubResult") > 1, "the second result")
        wait_for_check("c")
        self.rebuild_store()
        start = len(cluster.log("a").read_bytes())
        run("ceph mon scrub")
        cluster.wait_until(lambda: b"ScrubResult" in cluster.log("a").read_bytes()[start:], "the scrub")
        self.assertNotIn(b"scrub mismatch", cluster.log("a").read_bytes()[start:])

    def test_rebuild_store_after_removal(self) -> None:
        faults.remove_from_monmap()
        self.rebuild_store()

    def test_rebuild_store_with_wrong_fsid(self) -> None:
        faults.change_fsid()
        self.assertIn(faults.OTHER_FSID, self.inspect())
        self.assertIn(cluster.FSID, self.follow(OUTSIDE.block("belongs to another cluster")))
        self.rebuild_store()

    def test_change_address(self) -> None:
        faults.change_address()
        self.assertIn("Cannot assign requested address", self.inspect({"mon_status": NO_SOCKET}))
        self.assertIn(faults.NEW_ADDRESS, self.follow(OUTSIDE.block("Cannot assign requested address")))
        cluster.write_config({**cluster.ADDRESSES, "c": faults.NEW_ADDRESS})
        self.rebuild_store()


class UnstableQuorum(GuideTest):
    """Loopback has no link to break, so these tests show that the commands work, not that they end a storm."""

    def test_change_election_strategy(self) -> None:
        self.assertIn("is new leader", self.follow(ELECTIONS.step(1), c="a"))
        self.assertIn('"peer_alive": true', self.follow(ELECTIONS.step(2)))
        for step in (3, 4, 5):
            self.follow(ELECTIONS.step(step))
        self.assert_quorum("ac")
        self.assertIn("election_strategy: 3", self.follow(ELECTIONS.step(6)))
        self.follow(ELECTIONS.step(7))
        self.assert_quorum("abc")

    def test_stop_flapping_monitor(self) -> None:
        faults.hang()
        # The leader's timeout and the healthy peon's fire at the same time, and only the first is logged.
        searches = [run(rename(command, {"c": name}), check=False) for command in FLAPPING.step(1) for name in "ab"]
        self.assertIn(0, [search.status for search in searches], "\n".join(map(str, searches)))
        for step in (2, 3, 4, 5):
            self.follow(FLAPPING.step(step))
        self.assert_quorum("abc")
        self.assertIn("time_skew_status", self.follow(CLOCK_SKEW.block("time-sync-status")))


class MostMonitorsLost(GuideTest):
    def test_monmap_surgery(self) -> None:
        run("ceph config-key set test/data committed-before-the-loss")
        faults.kill_majority()
        self.follow(LOST.block("Check the other hosts first"), {"ceph -s": TIMED_OUT, "mon_status": NO_SOCKET})
        for name in "bc":
            self.follow(LOST.step(1), b=name)
        self.follow(LOST.step(2), {"ok-to-stop": TIMED_OUT})
        self.follow(LOST.step(3))
        self.assertGreater(int(self.follow(LOST.step(4)).split()[-1]), 0)
        self.follow(LOST.step(5))
        self.follow(LOST.step(6))
        for name in "bc":
            self.follow(LOST.step(7), b=name)
        self.assertIn("1 daemons, quorum a", self.follow(LOST.step(8)))

        for name, members in (("b", "ab"), ("c", "abc")):
            for step in (1, 2, 3):
                self.follow(MAINTENANCE.step(step, ADD), d=name)
            self.follow(LOST.step(9), b=name)
            self.follow(MAINTENANCE.step(4, ADD), d=name)
            self.assert_quorum(members)
        self.assertIn("committed-before-the-loss", run("ceph config-key get test/data").output)


class CheckBeforeStop(GuideTest):
    def setUp(self) -> None:
        super().setUp()
        wait_for_check("c")

    def assert_refused_after_2_s(self) -> None:
        """At that time, `ceph -s` and `ok-to-stop` have usually not noticed the fault."""
        time.sleep(2)
        self.assertIn(ASK_EACH, failed_steps("c"), cluster.describe())

    def test_refuses_2_s_after_a_peon_is_killed(self) -> None:
        cluster.kill("b")
        self.assert_refused_after_2_s()
        cluster.start("b")
        wait_for_check("c")

    def test_refuses_2_s_after_the_leader_is_killed(self) -> None:
        cluster.kill("a")
        self.assert_refused_after_2_s()

    def test_refuses_2_s_after_a_monitor_hangs(self) -> None:
        os.kill(cluster.pid("b"), signal.SIGSTOP)
        self.assert_refused_after_2_s()

    def test_refuses_2_s_after_a_monitor_is_cut_off(self) -> None:
        """mon.b still answers clients, and reports that it is a peon until its lease timeout fires."""
        cluster.cut_link("a", "b")
        cluster.cut_link("b", "c")
        self.assert_refused_after_2_s()

    def test_refuses_if_the_peons_cannot_reach_each_other(self) -> None:
        """The quorum is complete and accepts updates, but would not form again without the leader."""
        cluster.cut_link("b", "c")
        wait_for_check("a", failing={LINKS})

    def test_refuses_if_disk_space_is_low(self) -> None:
        run("ceph daemon mon.c config set mon_data_avail_warn 100")
        wait_for_check("c", failing={HEALTH})

    def test_refuses_if_no_other_monitor_may_lead(self) -> None:
        run("ceph mon set election_strategy disallow")
        for name in "bc":
            run(f"ceph mon add disallowed_leader {name}")
        wait_for_check("c")
        wait_for_check("a", failing={MAJORITY})


class Maintenance(GuideTest):
    def remove(self, members: str) -> None:
        """Removes mon.c from a cluster with these members."""
        remaining = members.replace("c", "")
        self.follow(MAINTENANCE.step(1, REMOVE))
        wait_for_check("c", members)
        for step in (2, 3):
            self.follow(MAINTENANCE.step(step, REMOVE))
            self.assert_quorum(remaining)
        self.assertEqual(cluster.monmap_names("a"), remaining)

    def test_restart_each_monitor(self) -> None:
        self.assertIn("leader 0 a", self.follow(MAINTENANCE.block("Leave the leader")))
        for name in "cba":
            old_pid = cluster.pid(name)
            wait_for_check(name)
            for step in (2, 3):
                self.follow(MAINTENANCE.step(step, RESTART), c=name)
            cluster.wait_until(lambda: passes(ASK_EACH, "c", "abc"), "the monitor to rejoin")
            self.assert_quorum("abc")
            self.assertNotEqual(cluster.pid(name), old_pid)

    def test_replace_monitor(self) -> None:
        cluster.add_address(cluster.ADDRESSES["d"])
        for step in (1, 2, 3, 4):
            self.follow(MAINTENANCE.step(step, ADD))
        self.assert_quorum("abcd")
        self.assertIn("quorum a,b,c,d", self.follow(MAINTENANCE.step(5, ADD)))

        self.remove("abcd")
        wait_for_check("d", "abd")

    def test_remove_failed_monitor(self) -> None:
        faults.hang()
        self.assertIn("out of quorum: c", self.follow(MAINTENANCE.block("already out of quorum")))
        for step in (1, 2, 3):
            self.follow(MAINTENANCE.step(step, REMOVE))
        self.assert_quorum("ab")
        self.assertEqual(cluster.monmap_names("a"), "ab")

    def shrink_to_one(self, survivor: str, removed: str) -> None:
        self.remove("abc")
        self.follow(MAINTENANCE.step(3, CHECK), {"ok-to-stop": UNSAFE}, c=removed)

        self.follow(MAINTENANCE.step(1, REMOVE_ONE_OF_TWO), b=removed)
        wait_for_check(removed, "ab", failing={MAJORITY})
        self.follow(MAINTENANCE.step(2, REMOVE_ONE_OF_TWO), b=removed)
        self.assertIn(f"1 daemons, quorum {survivor}", self.follow(MAINTENANCE.step(3, REMOVE_ONE_OF_TWO)))
        cluster.wait_for_exit(removed)
        self.follow(MAINTENANCE.step(4, REMOVE_ONE_OF_TWO), b=removed)
        self.assert_quorum(survivor)
        self.assertEqual(cluster.monmap_names(survivor), survivor)
        self.follow(MAINTENANCE.step(3, CHECK), {"ok-to-stop": UNSAFE}, c=survivor)

    def test_remove_peon_of_two(self) -> None:
        self.shrink_to_one(survivor="a", removed="b")

    def test_remove_leader_of_two(self) -> None:
        self.shrink_to_one(survivor="b", removed="a")

    def test_replace_tiebreaker(self) -> None:
        cluster.enable_stretch_mode()
        cluster.add_address(cluster.ADDRESSES["d"])
        for step in (1, 2, 3, 4):
            self.follow(MAINTENANCE.step(step, ADD))
        cluster.wait_for_leader_log("lacks a crush_location for stretch mode")
        self.assertIn("cannot remove", run("ceph mon remove c", check=False).output)

        self.assertIn("tiebreaker_mon c", self.follow(MAINTENANCE.step(1, STRETCH)))
        self.follow(MAINTENANCE.step(2, STRETCH))
        self.assert_quorum("abcd")
        self.follow(MAINTENANCE.step(3, STRETCH))
        self.assert_quorum("abcd")

        self.remove("abcd")
        wait_for_check("d", "abd")
