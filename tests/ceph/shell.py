"""Runs commands: one at a time for the tests' own use, or in an operator's shell."""

import os
import select
import shlex
import signal
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

COMMAND_TIMEOUT_SECONDS = 120


@dataclass
class Result:
    """A finished command. `output` holds both stdout and stderr."""

    command: str
    status: int
    output: str

    def __str__(self) -> str:
        return f"$ {self.command}\n{self.output}[exit status {self.status}]"


def run(command: str, *, check: bool = True) -> Result:
    """Runs a command in a new shell. With `check`, the command must succeed."""
    with Shell() as shell:
        return shell.run(command, check=check)


class Shell:
    """A root shell that keeps its variables from one command to the next."""

    def __init__(self) -> None:
        self._bash = subprocess.Popen(
            ["bash"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, cwd=tempfile.gettempdir(), start_new_session=True
        )

    def __enter__(self) -> "Shell":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        os.killpg(self._bash.pid, signal.SIGKILL)
        self._bash.communicate()

    def run(self, command: str, *, check: bool = True) -> Result:
        """Runs a command as typed. With `check`, the command must succeed."""
        assert self._bash.stdin and self._bash.stdout
        with tempfile.NamedTemporaryFile() as output:
            self._bash.stdin.write(f"eval {shlex.quote(command)} </dev/null >{output.name} 2>&1; echo $?\n".encode())
            self._bash.stdin.flush()
            finished, _, _ = select.select([self._bash.stdout], [], [], COMMAND_TIMEOUT_SECONDS)
            assert finished, f"still running after {COMMAND_TIMEOUT_SECONDS} s: {command}"
            status = self._bash.stdout.readline()
            assert status, f"the command closed the shell: {command}"
            result = Result(command, int(status), Path(output.name).read_text(errors="replace"))
        assert not check or result.status == 0, f"the command failed:\n{result}"
        return result
