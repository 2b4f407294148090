"""Runs `monscope lab` on real monitors. LAB_CEPH is the folder of another Ceph than the installed one."""

import json
import os
import shlex
import shutil
import signal
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any, Optional

import cluster
from cluster import wait_until
from shell import run

CEPH = ("--ceph", os.environ["LAB_CEPH"]) if os.environ.get("LAB_CEPH") else ()
PAUSED = "monitors 3\nat 1s pause 1"
# Pauses mon.a for longer than the default ping timeout, once mon.b pings it during the warm-up.
STALLED_WARM_UP = """
case "$*" in *"-i a -f") mkdir stalled && (
  until grep -q "send_peer_ping to peer 0" ceph-mon.b.log; do sleep 0.05; done
  kill -STOP $$; sleep 4; kill -CONT $$
) & esac
exec "$real" "$@"
"""


def monitor_states() -> dict[int, str]:
    """The state of each monitor process by its id, as `ps` abbreviates it."""
    rows = (line.split(maxsplit=2) for line in subprocess.getoutput("ps -ww -eo pid=,state=,args=").splitlines())
    return {int(pid): state for pid, state, args in rows if "ceph-mon " in args}


def outcomes(report: Any) -> list[tuple[str, str]]:
    """The real leader and quorum after each step but the boot."""
    real = (step["real"]["outcomes"][0] for step in report["steps"][1:])
    return [(outcome["leader"], "".join(outcome["quorum"] or [])) for outcome in real]


class Lab(unittest.TestCase):
    def setUp(self) -> None:
        cluster.require_isolation()

    def tearDown(self) -> None:
        folder = Path(tempfile.gettempdir())
        wait_until(lambda: not monitor_states() and not any(folder.glob("monscope-lab-*")), "the lab to clean up")

    def start(self, scenario: str, until: str, arguments: tuple[str, ...] = CEPH, **options: Any) -> Any:
        command = [os.environ["MONSCOPE"], "lab", "-", "--format", "json", "--until", until, *arguments]
        with tempfile.TemporaryFile("w+") as stdin:
            stdin.write(scenario)
            stdin.seek(0)
            lab = subprocess.Popen(command, stdin=stdin, stdout=subprocess.PIPE, stderr=subprocess.PIPE, **options)
        self.addCleanup(lab.kill)
        return lab

    def finish(self, lab: Any, status: Optional[int] = 0) -> Any:
        stdout, stderr = lab.communicate(timeout=300)
        self.assertIn(lab.returncode, (0, 1) if status is None else (status,), (stdout, stderr))
        return json.loads(stdout or "null")

    def start_and_pause(self) -> Any:
        lab = self.start(PAUSED, "2m")
        wait_until(lambda: "T" in monitor_states().values(), "a paused monitor")
        return lab

    def wrap_ceph(self, script: str) -> tuple[str, ...]:
        """Returns the arguments for a lab whose `ceph-mon` is a shell script. `$real` is the real program."""
        folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, folder)
        for program, body in (("ceph-mon", script), ("monmaptool", 'exec "$real" "$@"')):
            real = shutil.which(program, path=os.environ.get("LAB_CEPH") or None)
            (folder / program).write_text(f"#!/bin/sh\nreal={shlex.quote(str(real))}\n{body}\n")
            (folder / program).chmod(0o755)
        return ("--ceph", str(folder))

    def test_a_leader_with_a_longer_lease_disagrees_without_a_victory(self) -> None:
        wrapped = self.wrap_ceph('exec "$real" "$@" --mon-lease 300')
        default, long_lease = (self.start("monitors 3\nat 8s kill b c", "38s", ceph) for ceph in (CEPH, wrapped))
        # The default lab's exit status is not checked, because it also depends on how fast the monitors boot.
        reports = {"probing": self.finish(default, status=None), "leader": self.finish(long_lease, status=1)}
        for state, report in reports.items():
            step = report["steps"][1]
            self.assertEqual(step["agrees"], state == "probing", step)
            self.assertEqual(step["real"]["end_states"][0]["states"], {"a": state, "b": "down", "c": "down"})

    def test_a_stall_during_the_warm_up_does_not_choose_the_leader(self) -> None:
        lab = self.start("monitors 3\nedition modern\nstrategy connectivity", "3s", self.wrap_ceph(STALLED_WARM_UP))
        self.assertEqual(self.finish(lab, status=None)["real"]["victories"][-1]["leader"], "a")

    def test_a_kill_and_a_partition_in_two_labs_at_once(self) -> None:
        kill = self.start("monitors 3\nat 5s kill 0\nat 30s restart 0", "50s")
        partition = self.start("monitors 3\nat 5s partition 0 | 1 2\nat 30s heal", "50s")
        for lab in (kill, partition):
            self.assertEqual(outcomes(self.finish(lab)), [("b", "bc"), ("a", "abc")])

    def test_a_cut_link_causes_a_storm_only_with_the_classic_strategy(self) -> None:
        # Before 18.2.8, monitors may not ping each other until a second election: see docs/accuracy.md.
        scenario = "monitors 3\nedition modern\nat 1s quorum enter 0\nat 8s cut 0 - 1\n"
        classic = self.start(f"{scenario}strategy classic\nexpect by 55s elections >= 3 from 8s to 55s", "55s")
        connectivity = self.start(f"{scenario}strategy connectivity", "55s")
        self.assertEqual(self.finish(classic)["expectations"][0]["status"], "met")
        self.assertEqual(self.finish(connectivity)["real"]["victories"][-1]["leader"], "c")

    def test_quorum_exit_with_a_shorter_election_timeout(self) -> None:
        scenario = "monitors 3\noption mon_election_timeout 2s\nat 5s quorum exit 2\nat 15s quorum enter 2"
        report = self.finish(self.start(scenario, "25s"))
        self.assertEqual(outcomes(report), [("a", "ab"), ("a", "abc")])

    def test_a_value_that_ceph_would_ignore_is_an_error(self) -> None:
        self.finish(self.start("monitors 3\noption mon_tick_interval 0.5s", "5s"), status=2)

    def test_it_needs_no_root_and_stops_a_paused_monitor_at_the_end(self) -> None:
        # This user may be unable to read the checkout or LAB_CEPH.
        binary = shutil.copy(os.environ["MONSCOPE"], tempfile.gettempdir())
        self.addCleanup(os.remove, binary)
        self.finish(self.start(PAUSED, "3s", (), executable=binary, user="nobody", cwd="/"))
        self.assertEqual(monitor_states(), {})

    def test_signals_stop_a_paused_monitor(self) -> None:
        for number, status in ((signal.SIGINT, 130), (signal.SIGKILL, -signal.SIGKILL)):
            lab = self.start_and_pause()
            lab.send_signal(number)
            self.finish(lab, status)
            self.tearDown()

    def test_a_crash_fails_the_run_and_stops_the_other_monitors(self) -> None:
        lab = self.start_and_pause()
        os.kill(min(monitor_states()), signal.SIGKILL)
        self.assertIn("mon.a exited unexpectedly", self.finish(lab, status=1)["real"]["failure"])
        self.assertEqual(monitor_states(), {})

    def test_it_ignores_the_hosts_cluster_and_the_scenarios_text(self) -> None:
        with socket.create_server(("127.0.0.1", 3300)) as decoy:
            # Ceph would block on opening one of these pipes.
            run("cd /etc/ceph && mkfifo ceph.conf other.conf keyring ceph.keyring ceph.mon.a.keyring")
            self.addCleanup(run, "rm /etc/ceph/*")
            arguments = "--mon-host 127.0.0.1:3300 --log-file /var/log/ceph/leak"
            environment = {**os.environ, "CEPH_CONF": "/etc/ceph/other.conf", "CEPH_ARGS": arguments}
            scenario = "title $(touch /var/log/ceph/shell)\nmonitors 3\nmon a addr 127.0.0.1:3300"
            self.finish(self.start(scenario, "3s", env=environment))
            decoy.setblocking(False)
            self.assertRaises(BlockingIOError, decoy.accept)
        self.assertEqual([*Path("/var/log/ceph").iterdir(), *Path("/var/lib/ceph").iterdir()], [])
