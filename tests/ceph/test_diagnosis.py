"""Injects a fault, checks what `monscope why` reports, and runs the commands that it prints."""

import json
import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path
from typing import Any

import cluster
import faults
from shell import Result, Shell, run

# The exit statuses with which the systemctl stand-in and the shell reject a command.
REJECTED = (64, 126, 127)
# Messages whose findings have commands that no other test runs.
OTHER_FAULTS = {
    "store_large": "[WRN] MON_DISK_BIG: mon c is using a lot of disk space",
    "clock_skew": "mon.c clock skew 0.3s > max 0.05s (latency 0.001s)",
    "too_old": "mon.c@2(electing).elector(9) Shutting down because I am release 16 < min_mon_release 17",
    "address_in_use": "mon.c@-1(???) e1 unable to bind to v2:10.0.0.3:3300/0: (98) Address already in use",
}


def collect_evidence(folder: Path) -> None:
    """Saves what an operator would: each monitor's status and log, and the cluster's status."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    queries = [f"timeout 10 ceph daemon mon.{name} mon_status >mon_status.{name}.txt" for name in cluster.MONITORS]
    queries.append("timeout 20 ceph --connect-timeout 10 -s >ceph-s.txt")
    run(f"cd {shlex.quote(str(folder))} || exit; {' '.join(f'{query} 2>&1 &' for query in queries)} wait")
    for name in cluster.MONITORS:
        shutil.copy(cluster.log(name), folder)


def diagnose_text(text: str) -> dict[str, Any]:
    command = [os.environ["MONSCOPE"], "why", "--format", "json"]
    why = subprocess.run(command, input=text, capture_output=True, text=True, timeout=60, check=False)
    return dict(json.loads(why.stdout))


def query_status(result: Result) -> int:
    """Returns a command's exit status. A suggested query prints its status if it fails, and then exits with 0."""
    printed = re.search(r"\[exit status (\d+)\]\n\Z", result.output)
    return int(printed[1]) if printed else result.status


class Diagnosis(cluster.ClusterTest):
    def diagnose(self, quorum: str) -> list[dict[str, Any]]:
        """Checks the verdict and the exit status, and returns the findings. `quorum` is empty if there is none."""
        self.folder = Path(os.environ["EVIDENCE"]) / self._testMethodName.removeprefix("test_")
        collect_evidence(self.folder)
        command = [os.environ["MONSCOPE"], "why", "--format", "json", str(self.folder)]
        why = subprocess.run(command, capture_output=True, text=True, timeout=60, check=False)
        self.folder.with_suffix(".json").write_text(why.stdout)
        self.assertEqual(why.returncode, 0 if quorum else 1, why.stderr or why.stdout)

        report = json.loads(why.stdout)
        self.assertEqual(report["quorum"]["state"], "shown" if quorum else "lost", report["quorum"])
        self.assertEqual(sorted(report["quorum"]["members"]), list(quorum), report["quorum"])
        return list(report["findings"])

    def assert_causes(self, findings: list[dict[str, Any]], causes: dict[str, str]) -> None:
        """The errors and warnings name each faulty monitor with its cause, and no other monitor."""
        problems = [finding for finding in findings if finding["severity"] != "note"]
        titles = "\n".join(f"{problem['cause']} {problem['monitors']}: {problem['title']}" for problem in problems)
        reported = {(name, problem["cause"]) for problem in problems for name in problem["monitors"]}
        self.assertEqual(reported, set(causes.items()), titles)

    def apply_fixes(self, findings: list[dict[str, Any]]) -> None:
        with self.folder.with_suffix(".commands.txt").open("w") as transcript:
            for finding in findings:
                commands = [(step, command) for step in finding["next"] for command in step["commands"]]
                with Shell() as shell:
                    for step, command in commands:
                        result = shell.run(command.replace("LOCATION", "datacenter=site3"), check=False)
                        print(result, file=transcript)
                        if step["changes_cluster"]:
                            self.assertEqual(result.status, 0, f"\n{result}")
                        else:
                            # A check may fail, as `systemctl status` does for a stopped unit, but it must be valid.
                            self.assertNotIn(query_status(result), REJECTED, f"\n{result}")
                            self.assertNotRegex(result.output, "invalid command|syntax error")

    def check(self, causes: dict[str, str], quorum: str) -> None:
        findings = self.diagnose(quorum)
        self.assert_causes(findings, causes)
        self.apply_fixes(findings)
        cluster.wait_for_quorum("abc")

    def test_healthy(self) -> None:
        self.assertEqual(self.diagnose(quorum="abc"), [])
        report = self.folder.with_suffix(".json").read_text()
        self.assertNotIn("restart_plan", json.loads(report))
        self.assertNotRegex(report, r'"changes_cluster":\s*true')

    def test_leader_killed(self) -> None:
        faults.kill_leader()
        self.check({"a": "stopped"}, quorum="bc")

    def test_majority_killed(self) -> None:
        faults.kill_majority()
        self.check({"b": "stopped", "c": "stopped"}, quorum="")

    def test_hung(self) -> None:
        faults.hang()
        self.check({"c": "hung"}, quorum="ab")

    def test_suggested_query_of_a_hung_monitor(self) -> None:
        faults.hang()
        with Shell() as shell:
            terminal = f"$ ceph -s\n{shell.run('ceph -s').output}"
            [absent] = diagnose_text(terminal)["findings"]
            [query] = absent["next"][0]["commands"]
            terminal += f"$ {query}\n{shell.run(query).output}"
        self.assert_causes(diagnose_text(terminal)["findings"], {"c": "hung"})

    def test_a_rejected_query_is_noticed(self) -> None:
        self.folder = Path(os.environ["EVIDENCE"]) / "rejected_query"
        [absent] = diagnose_text("mon: 3 daemons, quorum a,b (age 4m), out of quorum: c")["findings"]
        [query] = absent["next"][0]["commands"]
        for rejected in (query.replace("ceph daemon", "cehp daemon"), query.replace("mon_status", "mon_stats")):
            with self.assertRaises(AssertionError):
                self.apply_fixes([{"next": [{"commands": [rejected], "changes_cluster": False}]}])

    def test_hung_and_killed(self) -> None:
        faults.hang_and_kill()
        self.check({"b": "stopped", "c": "hung"}, quorum="")

    def test_quorum_exit(self) -> None:
        faults.exit_quorum()
        self.check({"c": "quorum_exit"}, quorum="ab")

    def test_wrong_key(self) -> None:
        faults.change_key()
        self.check({"c": "wrong_key"}, quorum="ab")
        checksums = re.findall(r"^[0-9a-f]{64}", self.folder.with_suffix(".commands.txt").read_text(), re.MULTILINE)
        self.assertEqual(len(set(checksums)), 2)

    def test_store_mismatch(self) -> None:
        faults.diverge_store()
        self.check({"a": "store_mismatch", "c": "store_mismatch"}, quorum="abc")

    def test_no_location(self) -> None:
        faults.add_without_location()
        findings = self.diagnose(quorum="abc")
        self.assert_causes(findings, {"d": "no_location"})
        self.apply_fixes(findings)
        cluster.wait_for_quorum("abcd")
        self.assertIn("tiebreaker_mon d", run("ceph mon dump").output)

    def test_commands_for_other_faults(self) -> None:
        """These faults are not injected, so this shows only that their commands are valid."""
        self.folder = Path(os.environ["EVIDENCE"]) / "other_faults"
        for cause, message in OTHER_FAULTS.items():
            findings = diagnose_text(message)["findings"]
            self.assert_causes(findings, {"c": cause})
            self.apply_fixes(findings)

    def test_store_missing(self) -> None:
        faults.delete_store()
        self.check({"c": "store_missing"}, quorum="ab")

    def test_store_corrupt(self) -> None:
        faults.corrupt_store()
        self.check({"c": "store_corrupt"}, quorum="ab")

    def test_store_owned_by_root(self) -> None:
        faults.give_store_to_root()
        self.check({"c": "store_permissions"}, quorum="ab")

    def test_removed(self) -> None:
        faults.remove_from_monmap()
        self.check({"c": "removed"}, quorum="ab")

    def test_wrong_fsid(self) -> None:
        faults.change_fsid()
        self.check({"c": "wrong_fsid"}, quorum="ab")

    def test_own_cluster(self) -> None:
        faults.form_own_cluster()
        self.check({"c": "own_cluster"}, quorum="ab")

    def test_address_changed(self) -> None:
        faults.change_address()
        findings = self.diagnose(quorum="ab")
        self.assert_causes(findings, {"c": "address_missing"})
        # The fix asks for this in words, because the command depends on the host's network configuration.
        cluster.add_address(cluster.ADDRESSES["c"])
        self.apply_fixes(findings)
        cluster.wait_for_quorum("abc")
