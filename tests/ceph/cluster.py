"""A cluster of real monitors with cephx, laid out as Debian's packages do it."""

import contextlib
import json
import os
import re
import signal
import socket
import time
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any

from shell import run

# The addresses that the guides use. They exist only on the loopback interface of the tests' network namespace.
ADDRESSES = {"a": "10.0.0.1", "b": "10.0.0.2", "c": "10.0.0.3", "d": "10.0.0.4"}
MONITORS = "abc"
FSID = "3f2c1a9e-5b7d-4e60-8a41-c09d6e2b7f15"
WAIT_SECONDS = 90
MAX_CREATION_ATTEMPTS = 5

CONFIG = Path("/etc/ceph/ceph.conf")
ADMIN_KEYRING = Path("/etc/ceph/ceph.client.admin.keyring")
# The initial monmap and keys, from which the stores are created.
MONMAP = Path("/var/lib/ceph/tmp/monmap")
KEYRING = Path("/var/lib/ceph/tmp/keyring")
LOGS = Path("/var/log/ceph")
UNITS = Path("/run/units")


def store(name: str) -> Path:
    return Path(f"/var/lib/ceph/mon/ceph-{name}")


def log(name: str) -> Path:
    return LOGS / f"ceph-mon.{name}.log"


def journal(name: str) -> Path:
    """The daemon's stdout and stderr, which systemd would send to the journal."""
    return UNITS / f"ceph-mon@{name}.journal"


def wait_until(condition: Callable[[], object], description: str) -> None:
    deadline = time.monotonic() + WAIT_SECONDS
    while not condition():
        assert time.monotonic() < deadline, f"waited {WAIT_SECONDS} s for {description}\n{describe()}"
        time.sleep(0.25)


def wait_for_log(name: str, text: str) -> None:
    wait_until(lambda: text in log(name).read_text(errors="replace"), f"mon.{name} to log `{text}`")


def wait_for_leader_log(text: str) -> None:
    """With the `connectivity` strategy, the leader need not be mon.a."""
    logs = [log(name) for name in MONITORS]
    wait_until(lambda: any(text in path.read_text(errors="replace") for path in logs), f"the leader to log `{text}`")


def wait_for_exit(name: str) -> None:
    wait_until(lambda: not is_running(name), f"mon.{name} to exit")


def wait_for_state(name: str, *states: str) -> None:
    wait_until(lambda: mon_status(name).get("state") in states, f"mon.{name} to be {' or '.join(states)}")


def wait_for_quorum(members: str) -> None:
    """Waits until each member reports a quorum of exactly these members."""
    wait_until(lambda: all(quorum_seen_by(name) == members for name in members), f"a quorum of {', '.join(members)}")


def quorum_seen_by(name: str) -> str:
    status = mon_status(name)
    if status.get("state") not in ("leader", "peon"):
        return ""
    return "".join(sorted(mon["name"] for mon in status["monmap"]["mons"] if mon["rank"] in status["quorum"]))


def mon_status(name: str) -> dict[str, Any]:
    """Returns {} if the monitor does not answer."""
    # A starting monitor logs an error for a command that it has not registered yet. That would alter the evidence.
    return query(name, "mon_status") if "mon_status" in query(name, "help") else {}


def query(name: str, command: str) -> dict[str, Any]:
    """Uses the admin socket directly, because `ceph daemon` is too slow for polling."""
    with socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(2)
        try:
            connection.connect(f"/run/ceph/ceph-mon.{name}.asok")
            connection.sendall(json.dumps({"prefix": command, "format": "json"}).encode() + b"\0")
            with connection.makefile("rb") as reply:
                return dict(json.loads(reply.read(int.from_bytes(reply.read(4), "big"))))
        except (OSError, ValueError):
            return {}


def monmap_names(name: str) -> str:
    return "".join(sorted(mon["name"] for mon in mon_status(name)["monmap"]["mons"]))


def describe() -> str:
    """The state and the latest log lines of each monitor, for failure messages."""
    lines = []
    for name in ADDRESSES:
        if journal(name).exists():
            state = mon_status(name).get("state", "not answering" if is_running(name) else "not running")
            lines += [f"mon.{name} is {state}:", run(f"tail -n 8 {log(name)} {journal(name)}", check=False).output]
    return "\n".join(lines)


def pid(name: str) -> int:
    return int((UNITS / f"ceph-mon@{name}.pid").read_text())


def is_running(name: str) -> bool:
    return (UNITS / f"ceph-mon@{name}.pid").exists() and Path(f"/proc/{pid(name)}").exists()


def start(name: str) -> None:
    run(f"systemctl start ceph-mon@{name}")


def stop(name: str) -> None:
    run(f"systemctl stop ceph-mon@{name}")


def kill(name: str) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.kill(pid(name), signal.SIGKILL)
    wait_for_exit(name)


def add_address(address: str) -> None:
    # Ceph ignores an interface named `lo` when it matches `public_network`, but accepts an alias.
    run(f"ip address replace {address}/32 dev lo label lo:ceph")


def cut_link(first: str, second: str) -> None:
    """Drops the packets between two monitors. Clients can still reach both."""
    # The rule that delivers local packets comes first by default, and would bypass the others.
    run("ip rule add priority 2 lookup local; ip rule delete priority 0", check=False)
    for source, destination in ((first, second), (second, first)):
        run(f"ip rule add priority 1 from {ADDRESSES[source]} to {ADDRESSES[destination]} blackhole")


def restore_links() -> None:
    run("ip rule flush priority 1")


def write_config(addresses: dict[str, str]) -> None:
    lines = [
        "[global]",
        f"fsid = {FSID}",
        f"mon_host = {' '.join(addresses[name] for name in MONITORS)}",
        "auth_allow_insecure_global_id_reclaim = false",  # The default raises a health warning.
        "[mon]",
        "ms_bind_before_connect = true",  # Otherwise, a connection on loopback has its destination as its source.
    ]
    # The monitors share one interface, so each needs a network that matches only its own address.
    for name, address in addresses.items():
        lines += [f"[mon.{name}]", f"public_network = {address}/32"]
    CONFIG.write_text("\n".join(lines) + "\n")


def create_store(name: str, members: str = MONITORS, fsid: str = FSID) -> None:
    entries = (f"--addv {member} '[v2:{ADDRESSES[member]}:3300,v1:{ADDRESSES[member]}:6789]'" for member in members)
    run(f"monmaptool --create --clobber --fsid {fsid} {' '.join(entries)} {MONMAP} && chown ceph:ceph {MONMAP}")
    run(f"ceph-mon --mkfs -i {name} --fsid {fsid} --monmap {MONMAP} --keyring {KEYRING} --setuser ceph --setgroup ceph")


def require_isolation() -> None:
    """The tests erase Ceph's folders, so they must never see the host's."""
    mounts = [line.split() for line in Path("/proc/mounts").read_text().splitlines()]
    private = {folder for source, folder, *_ in mounts if source == "monscope-test"}
    if not private >= {"/etc/ceph", "/var/lib/ceph", "/var/log/ceph", "/run"}:
        raise RuntimeError("these tests need their own namespaces: run `make test-ceph` or tests/ceph/run")


def reset_host() -> None:
    for folder in ("/etc/ceph", "/var/lib/ceph", LOGS, "/run/ceph", UNITS):
        run(f"mkdir -p {folder} && find {folder} -mindepth 1 -delete")
    run("install -d -o ceph -g ceph -m 750 /var/lib/ceph /var/lib/ceph/{crash,mon,tmp}")
    run("install -d -o ceph -g ceph -m 770 /run/ceph")
    run(f"install -d -o ceph -g ceph -m 3770 {LOGS}")
    run("ip address flush dev lo label lo:ceph")
    restore_links()


def kill_all() -> None:
    for name in filter(is_running, ADDRESSES):
        kill(name)


def has_features(name: str) -> bool:
    status = mon_status(name)
    return bool(status and status["monmap"]["features"]["persistent"])


def create_cluster() -> None:
    write_config(ADDRESSES)
    run(f"ceph-authtool --create-keyring {ADMIN_KEYRING} --gen-key -n client.admin --cap mon 'allow *'")
    run(f"ceph-authtool --create-keyring {KEYRING} --gen-key -n mon. --cap mon 'allow *'")
    run(f"ceph-authtool {KEYRING} --import-keyring {ADMIN_KEYRING} && chown ceph:ceph {KEYRING}")
    for name in MONITORS:
        add_address(ADDRESSES[name])
        create_store(name)
    for name in MONITORS:
        start(name)
    # After its first election, a new cluster adds the monitors' features to the monmap and holds another election.
    wait_until(lambda: all(map(has_features, MONITORS)), "the first monmap update")
    wait_for_quorum(MONITORS)


def has_only_one_monitor_led() -> bool:
    logs = "".join((LOGS / f"ceph-mon.{name}.log").read_text(errors="replace") for name in MONITORS)
    return len(set(re.findall(r"(\S+) is new leader", logs))) <= 1


def enable_stretch_mode() -> None:
    """mon.a and mon.b are at the data sites, and mon.c is the tiebreaker."""
    run("ceph mon set election_strategy connectivity")
    for number, name in enumerate(MONITORS, start=1):
        run(f"ceph mon set_location {name} datacenter=site{number}")
    for site in ("site1", "site2"):
        run(f"ceph osd crush add-bucket {site} datacenter root=default")
    run("ceph osd crush rule create-replicated stretch default datacenter")
    run("ceph mon enable_stretch_mode c stretch datacenter")
    wait_until(lambda: mon_status("a").get("monmap", {}).get("stretch_mode"), "stretch mode")
    wait_for_quorum(MONITORS)


class ClusterTest(unittest.TestCase):
    """Gives each test a new cluster in which mon.a, mon.b and mon.c have a quorum."""

    def setUp(self) -> None:
        require_isolation()
        self.addCleanup(kill_all)
        # On a busy host, the leader can miss one of the first elections, and the diagnosis would report that.
        for _ in range(MAX_CREATION_ATTEMPTS):
            reset_host()
            create_cluster()
            if has_only_one_monitor_led():
                return
            kill_all()
        self.fail("every new cluster changed its leader while it started; the host may be overloaded")
