"""The extension on the oldest Sphinx that it supports. All other tests use the latest Sphinx."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from unittest import mock

from test_extension import PATH_WITH_CLI, Documentation

REPOSITORY = Path(__file__).parents[2]

#: Where `.ci/setup` installs the packages of `.ci/sphinx-oldest.txt`.
OLDEST_PACKAGES = Path(sys.prefix) / "oldest"


def find_figure_markup(page: Path) -> list[str]:
    """The start tags of the elements, and of the links that control them."""
    return re.findall(r"<mon-[^>]*>|<a [^>]*data-(?:do|play|mon)=[^>]*>", page.read_text())


def find_scripts(page: Path) -> list[str]:
    return re.findall(r'<script [^>]*src="(_static/monscope/[^"?]+)', page.read_text())


class OldestSphinx(Documentation):
    def run_oldest(self, *arguments: str) -> str:
        environment = {**os.environ, "PYTHONPATH": f"{OLDEST_PACKAGES}{os.pathsep}{os.environ['PYTHONPATH']}"}
        command = [sys.executable, "-m", "sphinx", *arguments]
        done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def build_with_oldest(self, builder: str) -> Path:
        out = self.root / "_build/oldest"
        # LaTeX has a picture of a custom figure only if `rsvg-convert` is installed.
        options = ["-D", "suppress_warnings=monscope.image"] if builder == "latex" else []
        self.run_oldest("-M", builder, str(self.root), str(out), "-W", *options)
        return out / builder

    @mock.patch.dict(os.environ, {"PATH": PATH_WITH_CLI})
    def test_the_example_site_has_the_same_figures_as_with_the_latest_sphinx(self) -> None:
        version = self.run_oldest("--version").split()[-1]
        self.assertIn(f"Sphinx=={version}\n", (REPOSITORY / ".ci/sphinx-oldest.txt").read_text())
        shutil.copytree(REPOSITORY / "examples/embed/sphinx", self.root, dirs_exist_ok=True)
        self.write("both", ":orphan:\n\n.. monscope:: leader-dies\n\n.. mon-figure:: leader-dies\n")

        latest, oldest = self.build("html"), self.build_with_oldest("html")
        for name in ["index.html", "compare.html", "figure.html", "both.html"]:
            with self.subTest(name):
                markup, scripts = find_figure_markup(oldest / name), find_scripts(oldest / name)
                self.assertTrue(markup and scripts)
                self.assertEqual(markup, find_figure_markup(latest / name))
                self.assertEqual(scripts, find_scripts(latest / name))
                self.assertTrue(all((oldest / script).exists() for script in scripts), scripts)

        self.assertIn(r"\sphinxincludegraphics", (self.build_with_oldest("latex") / "monitors.tex").read_text())
