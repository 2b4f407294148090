"""`monscope check` on the output of Sphinx, MkDocs Material and mdBook, with one planted mistake per page."""

import json
import os
import shutil
import subprocess
import textwrap
from pathlib import Path
from typing import NamedTuple
from unittest import mock, skipUnless

from test_extension import Documentation

REPOSITORY = Path(__file__).parents[2]
ROLES = {"data-do": "mon-do", "data-play": "mon-play", "data-mon": "mon"}


class Page(NamedTuple):
    """A figure with one link, and the kind and a part of the message of its only finding."""

    kind: str = ""
    message: str = ""
    attribute: str = "data-do"
    value: str = "kill a"
    claim: str = ""
    target: str = ""
    text: str = "monitors 3"
    built_in: str = ""
    src: str = ""

    def link(self, name: str) -> str:
        claim = self.claim and f' data-expect="{self.claim}"'
        return f'<a href="#{self.target or name}" {self.attribute}="{self.value}"{claim}>Try it</a>'

    def markdown(self, name: str) -> str:
        body = f":scenario: {self.built_in}" if self.built_in else f":src: {self.src}" if self.src else self.text
        return f"# Title\n\n{self.link(name)}.\n\n```mon-figure\n:id: {name}\n:steps:\n{body}\n```\n"

    def rst(self, name: str) -> str:
        if self.src or self.target:
            # The directive and the roles cannot produce these mistakes.
            src = self.src and f'src="{self.src}"'
            return f'.. raw:: html\n\n   {self.link(name)}<mon-figure id="{name}" {src}>{self.text}</mon-figure>\n'
        role = f":{ROLES[self.attribute]}:`Try it <{self.value}{self.claim and '; expect '}{self.claim}>`"
        body = "" if self.built_in else textwrap.indent(self.text, "   ")
        return f"{role}\n\n.. mon-figure:: {self.built_in}\n   :name: {name}\n   :steps:\n\n{body}\n"


PAGES = {
    "correct": Page(claim="leader b quorum b c"),
    "new-monitor": Page(value="boot d"),
    "monitor": Page("invalid", "`z`", attribute="data-mon", value="z"),
    "phase": Page("invalid", "phase", attribute="data-play", value="detect"),
    "expect-line": Page("false_claim", "mon.a is the leader", text="monitors 3\nexpect at 9s leader c"),
    "claim": Page("false_claim", "mon.b", claim="leader c"),
    "built-in": Page("invalid", "`z` is not a monitor", value="kill z", built_in="leader-dies"),
    "source": Page("invalid", "`two.txt` was not found", src="two.txt", text=""),
    "failover": Page("invalid", "no figure with the id `failvoer`", target="failvoer"),
}


class Sites(Documentation):
    def check(self, site: Path, page_suffix: str) -> str:
        command = [str(REPOSITORY / "target/bin/monscope"), "check", "--format=json", str(site)]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 2, done.stderr)
        results = {result["file"]: result for result in map(json.loads, done.stdout.splitlines())}
        for name, page in PAGES.items():
            with self.subTest(name):
                result = results[str(site / f"{name}{page_suffix}")]
                (figure,) = result["figures"]
                findings = result["findings"] + figure["findings"]
                self.assertEqual([finding["kind"] for finding in findings], page.kind.split(), findings)
                self.assertIn(page.message, "".join(finding["message"] for finding in findings))
                self.assertEqual([link["text"] for link in figure["links"]], [] if page.target else ["Try it"])
        return done.stdout

    def write_markdown(self, example: str, folder: str) -> None:
        shutil.copytree(REPOSITORY / "examples/embed" / example, self.root, dirs_exist_ok=True)
        shutil.copytree(REPOSITORY / "target/dist/monscope-0.1.0", self.root / folder / "monscope-0.1.0")
        for name, page in PAGES.items():
            (self.root / folder / f"{name}.md").write_text(page.markdown(name))

    def generate(self, *command: str) -> None:
        done = subprocess.run(command, cwd=self.root, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_sphinx(self) -> None:
        self.write("index", "Title\n=====\n")
        for name, page in PAGES.items():
            self.write(name, f":orphan:\n\n{page.rst(name)}")
        # Without the CLI, the build itself misses the mistakes.
        with mock.patch.dict(os.environ, {"PATH": ""}):
            site = self.build("html", suppress_warnings=["monscope.unchecked"])
        self.check(site, ".html")

    @skipUnless(os.environ.get("MONSCOPE_ALL_VARIANTS"), "runs in `make test-variants`")
    def test_mkdocs_material(self) -> None:
        self.write_markdown("mkdocs", "docs")
        (self.root / "docs/two.txt").write_text("monitors 2\n")
        self.generate(str(REPOSITORY / "target/sites/mkdocs/venv/bin/python"), "-m", "mkdocs", "build", "--strict")
        self.assertIn("did you mean `../two.txt`?", self.check(self.root / "site", "/index.html"))

    def test_mdbook(self) -> None:
        self.write_markdown("figures/mdbook", "src")
        (self.root / "src/SUMMARY.md").write_text("".join(f"- [{name}]({name}.md)\n" for name in PAGES))
        self.generate("mdbook", "build")
        self.check(self.root / "book", ".html")
