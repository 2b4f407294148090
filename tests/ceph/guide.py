"""Extracts commands from the troubleshooting guides in docs/troubleshooting.md."""

import re
import shutil
from pathlib import Path

GUIDES = Path(__file__).resolve().parents[2] / "docs" / "troubleshooting.md"

BLOCK_START = re.compile(r"\n\n+|\n(?=\d+\. |- )")
MONITOR_NAME = re.compile(r"(mon\.|mon@|mon/ceph-|ok-to-stop |ok-to-rm |-i |--rm |remove |set-addrs )([a-d])\b")


class Guide:
    """One `## ` section, split into paragraphs and list items."""

    def __init__(self, title: str) -> None:
        sections = dict(section.split("\n", 1) for section in GUIDES.read_text().split("\n## "))
        self._blocks = [" ".join(block.split()) for block in BLOCK_START.split(sections[title])]

    def step(self, number: int, procedure: int = 1) -> list[str]:
        """The commands of a numbered step. `procedure` selects one of the section's numbered lists."""
        starts = [index for index, block in enumerate(self._blocks) if block.startswith("1. ")]
        block = self._blocks[starts[procedure - 1] + number - 1]
        assert block.startswith(f"{number}. "), f"procedure {procedure} has no step {number}"
        return commands(block)

    def block(self, phrase: str) -> list[str]:
        """The commands of the only paragraph or list item that contains the phrase."""
        blocks = [block for block in self._blocks if phrase in block]
        assert len(blocks) == 1, f"{len(blocks)} paragraphs or list items contain `{phrase}`"
        return commands(blocks[0])


def commands(block: str) -> list[str]:
    found = [span for span in block.split("`")[1::2] if is_command(span)]
    assert found, f"no command in: {block}"
    return found


def is_command(span: str) -> bool:
    """Other code spans quote log messages, states and file names."""
    program, _, arguments = span.partition(" ")
    return bool(arguments) and ("=$(" in program or shutil.which(program) is not None)


def rename(command: str, names: dict[str, str]) -> str:
    """Replaces the guide's example monitor names."""
    return MONITOR_NAME.sub(lambda match: match[1] + names.get(match[2], match[2]), command)
