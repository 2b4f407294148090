"""The extension for Sphinx, as `make examples` installed it: small documentations, built with every kind of output."""

import io
import os
import re
import shutil
import tempfile
import textwrap
import unittest
import zipfile
from pathlib import Path
from typing import Any
from unittest import mock
from urllib.parse import unquote

from sphinx.application import Sphinx
from sphinx.errors import ConfigError, SphinxError
from sphinx.util.docutils import docutils_namespace, patch_docutils
from sphinx_monscope import files

PATH_WITH_CLI = f"{Path(__file__).parents[2] / 'target/bin'}{os.pathsep}{os.environ['PATH']}"

BOTH = """
    Monitors
    ========

    .. monscope:: leader-dies
       :t: 12000

    .. monscope::

       title <script>alert(1)</script>
       monitors 3
       note 1s "</pre></mon-scope><img src=x onerror=alert(2)>"
"""


#: Stands for the program: draws what it was asked for.
PROGRAM = """#!/bin/sh
if [ "$1" = check ]; then echo '{"figures": []}' && exit; fi
echo "<svg xmlns='http://www.w3.org/2000/svg'><title>$*: $(cat)</title></svg>"
"""


#: Stands for `monscope embed FOLDER`: copies the files from beside itself, and counts its runs.
EMBED = """#!/bin/sh
echo "$1" >>"$0.log"
PATH=/usr/bin:/bin
mkdir -p "$2" && cp -R "$0.files" "$2/monscope-0.1.0"
"""


class Documentation(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)
        self.doctrees = self.root / "_build/doctrees"
        (self.root / "conf.py").write_text("extensions = ['sphinx_monscope']\n")

    def write(self, name: str, text: str) -> None:
        (self.root / name).parent.mkdir(exist_ok=True)
        (self.root / f"{name}.rst").write_text(textwrap.dedent(text).lstrip())

    def build(self, builder: str, *expected: str, **settings: Any) -> Path:
        """Builds, and returns the folder with what was made; each warning must be listed in ``expected``."""
        out = self.root / "_build" / builder
        self.complaints, self.log = io.StringIO(), io.StringIO()
        settings = {"html_baseurl": "https://docs.example.org/", "exclude_patterns": ["_build"], **settings}
        with patch_docutils(str(self.root)), docutils_namespace():
            app = Sphinx(self.root, self.root, out, self.doctrees, builder, settings,
                         status=self.log, warning=self.complaints, parallel=2)
            app.build()
        remaining = self.complaints.getvalue()
        for warning in expected:
            self.assertIn(warning, remaining)
            remaining = re.sub(rf".*{re.escape(warning)}.*\n", "", remaining, count=1)
        self.assertEqual(remaining, "")
        self.read = app.builder.env.all_docs
        return out


class Extension(Documentation):
    def test_every_bad_directive_is_named_and_fails_the_build(self) -> None:
        bad = {
            "one": ("leader-dise", "`leader-dise` is not a built-in scenario; did you mean `leader-dies`?"),
            "two": ("leader-dies\n   :seed: -1", "seed: expected a whole number, found `-1`"),
            "three": ("leader-dies\n   :sped: 1", "`sped` is not an option of this directive; did you mean `speed`?"),
            "four": ("leader-dies\n   :show: lgo", "show: `lgo` is not a part of the page; did you mean `log`?"),
            "five": ("", "expected either the name of a built-in scenario or a scenario as the directive's content"),
            "six": ("leader-dies\n   :t: soon", "t: expected a time in milliseconds, up to 10 days, found `soon`"),
        }
        for name, (what, _) in bad.items():
            self.write(name, f":orphan:\n\nTitle\n=====\n\n.. monscope:: {what}\n")
        self.write("index", "Fine\n====\n")
        # Nothing is kept: the second build fails like the first.
        for _ in range(2):
            with self.assertRaisesRegex(SphinxError, "6 invalid directives"):
                self.build("html")
            for name, (_, complaint) in bad.items():
                self.assertIn(f"{name}.rst:6: ERROR: monscope: {complaint}", self.complaints.getvalue())

    def test_pages_have_the_element_and_load_it_only_where_it_is(self) -> None:
        self.write("index", BOTH)
        self.write("other", ":orphan:\n\nNo cluster here\n===============\n")
        for builder, page, other in [
            ("html", "index.html", "other.html"),
            ("dirhtml", "index.html", "other/index.html"),
            ("singlehtml", "index.html", None),
        ]:
            out = self.build(builder)
            html = (out / page).read_text()
            self.assertEqual(html.count("<mon-scope "), 2)
            self.assertNotRegex(html, r"<script>alert|<img src=x")
            script = re.search(r'type="module" src="([^"?]+)|src="([^"?]+)[^>]* type="module"', html)
            assert script, html
            self.assertTrue((out / (script[1] or script[2])).exists())
            if other:
                self.assertNotIn("monscope-element.js", (out / other).read_text())

    def test_a_file_takes_precedence_over_the_built_in_scenario_of_the_same_name(self) -> None:
        (self.root / "leader-dies").write_text("title My own story\nmonitors 3\n")
        (self.root / "peon-dies").mkdir()
        self.write("index", "Title\n=====\n\n.. monscope:: leader-dies\n\n.. monscope:: peon-dies\n")
        html = (self.build("html") / "index.html").read_text()
        self.assertIn("title My own story", html)
        self.assertEqual(re.findall(r'scenario="([^"]*)"', html), ["peon-dies"])

    def test_options_become_attributes(self) -> None:
        self.write("index", """
            .. monscope:: leader-dies
               :t: 25000.5
               :seed: 7
               :speed: 0.5
               :show: stage, log
               :theme: light
               :lang: en
               :autoplay: false
               :class: wide tall
               :name: failover

            .. monscope:: peon-dies
               :autoplay:
               :embed: 1
        """)
        html = (self.build("html") / "index.html").read_text()
        first, second = (dict(re.findall(r'(\w+)="([^"]*)"', tag)) for tag in re.findall(r"<mon-scope [^>]*>", html))
        self.assertLessEqual({
            "scenario": "leader-dies", "t": "25000.5", "seed": "7", "speed": "0.5", "show": "stage,log",
            "theme": "light", "lang": "en", "autoplay": "false", "class": "wide tall", "id": "failover",
        }.items(), first.items())
        self.assertLessEqual({"scenario": "peon-dies", "autoplay": "", "embed": "1"}.items(), second.items())

    def test_the_element_holds_a_picture_and_a_caption_for_pages_opened_from_disk(self) -> None:
        self.write("index", BOTH)
        out = self.build("html")
        built_in, own = re.findall(r"<figure>(.*?)</figure></mon-scope>", (out / "index.html").read_text())
        self.assertIn('<img src="_images/leader-dies.svg" alt="The leader dies" width="100%"', built_in)
        self.assertTrue((out / "_images/leader-dies.svg").exists())
        for figure in (built_in, own):
            self.assertIn("needs JavaScript", figure)
        self.assertIn("需要 JavaScript", (self.build("html", language="zh_CN") / "index.html").read_text())

    def test_a_picture_of_ones_own_is_seen_until_the_cluster_is_there(self) -> None:
        (self.root / "my own.svg").write_text('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>')
        directive = ".. monscope::\n   :picture: /my own.svg\n\n   monitors 3\n"
        self.write("deep/index", f":orphan:\n\nTitle\n=====\n\n{directive}")
        self.write("index", "Title\n=====\n")
        page = self.build("html") / "deep/index.html"
        poster = re.search(r'poster="([^"]+)"', page.read_text())
        assert poster
        self.assertTrue((page.parent / unquote(poster[1])).exists(), poster[1])

    def test_the_program_draws_the_film_of_a_scenario_of_ones_own(self) -> None:
        program = self.root / "bin/monscope"
        program.parent.mkdir()
        program.write_text(PROGRAM)
        program.chmod(0o755)
        self.write("deep/index", ":orphan:\n\nTitle\n=====\n\n.. monscope::\n\n   monitors 3\n")
        self.write("index", "Title\n=====\n")
        with mock.patch.dict(os.environ, {"PATH": f"{program.parent}{os.pathsep}{os.environ['PATH']}"}):
            page = self.build("html") / "deep/index.html"
            poster = re.search(r'poster="([^"]+)"', page.read_text())
            assert poster
            drawn = (page.parent / unquote(poster[1])).read_text()
            self.assertIn("picture --checked - --moving --notes --theme auto: monitors 3", drawn)
            # What can't show it does without, and says nothing.
            self.assertNotIn("[image", (self.build("text") / "deep/index.txt").read_text())
            self.build("latex", latex_documents=[("deep/index", "book.tex", "Monitors", "", "manual")])
            program.write_text("#!/bin/sh\necho 'line 1: no' >&2\nexit 2\n")
            self.write("index", "Title\n=====\n\n.. monscope::\n\n   monitors 4\n")
            self.build("html", "`monscope check` failed: line 1: no", "index.rst:4: WARNING: monscope: line 1: no")

    def test_books_have_a_picture_the_text_and_a_link(self) -> None:
        self.write("index", BOTH)
        link = "https://docs.example.org/_static/monscope/"
        latex = self.build("latex", latex_documents=[("index", "book.tex", "Monitors", "", "manual")])
        tex = (latex / "book.tex").read_text()
        self.assertIn(r"\sphinxincludegraphics{{leader-dies}.pdf}", tex)
        self.assertTrue((latex / "leader-dies.pdf").read_bytes().startswith(b"%PDF"))
        man = self.build("man", man_pages=[("index", "monitors", "Monitors", "", 7)])
        text = self.build("text")
        for written in (tex, (man / "monitors.7").read_text(), (text / "index.txt").read_text()):
            self.assertIn("at 12s kill 0", written)
            self.assertIn(link, written.replace("\\", ""))
        epub = self.build("epub", version="1", epub_copyright="Nobody")
        chapter = (epub / "index.xhtml").read_text()
        self.assertNotRegex(chapter, "<mon-scope|<noscript|<script>alert|<img src=x")
        self.assertIn('src="_images/leader-dies.svg"', chapter)
        self.assertFalse((epub / "_static/monscope").exists())

    def test_a_cluster_is_called_by_its_title(self) -> None:
        for number, (text, title) in enumerate([
            ('{ "monscope": 1, "title": "In JSON", "monitors": 3 }', "In JSON"),
            ("title Rack #4   # the old one\nmonitors 3", "Rack #4"),
            ('title "Rack # \\"four\\""\nmonitors 3', 'Rack # "four"'),
            ("monitors 3", "A cluster of Ceph monitors"),
        ]):
            body = textwrap.indent(text, "   ")
            self.write("index", f"Title\n=====\n\n.. monscope::\n   :class: c{number}\n\n{body}\n")
            out = self.build("text")
            self.assertIn(f"Open the simulation: {title} <", " ".join((out / "index.txt").read_text().split()))

    def test_the_manual_of_the_extension_works_as_it_stands(self) -> None:
        pages = ("www/sphinx/README.md", "docs/sphinx.md")
        manual = "".join((Path(__file__).parents[2] / page).read_text() for page in pages)
        found = re.findall(r"^```(\w+)\n(.*?)^```$", manual, re.MULTILINE | re.DOTALL)
        blocks = {kind: "\n".join(text for other, text in found if other == kind) for kind, _ in found}
        (self.root / "conf.py").write_text(blocks["python"])
        self.write("index", "Title\n=====\n\n" + blocks["rst"])
        with mock.patch.dict(os.environ, {"PATH": PATH_WITH_CLI}):
            page = (self.build("html") / "index.html").read_text()
        self.assertEqual(page.count("<mon-figure "), blocks["rst"].count(".. mon-figure::"))
        self.assertEqual(page.count("<mon-scope "), blocks["rst"].count(".. monscope::"))

    def test_the_element_may_come_from_elsewhere(self) -> None:
        self.write("index", BOTH)
        out = self.build("html", monscope_url="https://example.org/monscope")
        self.assertIn('src="https://example.org/monscope/monscope-element.js"', (out / "index.html").read_text())
        self.assertFalse((out / "_static/monscope").exists())

    def test_what_did_not_change_is_not_read_again(self) -> None:
        self.write("index", BOTH)
        self.build("html")
        first = dict(self.read)
        self.build("html")
        self.assertEqual(dict(self.read), first)


class WithoutBundledFiles(Documentation):
    """The package as pip installs it from git. `.ci/try` does the same with the real program."""

    def setUp(self) -> None:
        super().setUp()
        self.program = self.root / "bin/monscope"
        shutil.copytree(files.BUNDLED, f"{self.program}.files", ignore=shutil.ignore_patterns("*.pdf", "*.wasm"))
        for patch in (
            mock.patch.object(files, "BUNDLED", self.root / "missing"),
            mock.patch.dict(os.environ, {"PATH": str(self.program.parent)}),
        ):
            patch.start()
            self.addCleanup(patch.stop)
        self.write("index", "Title\n=====\n\n.. monscope:: leader-dies\n")

    def install(self, script: str) -> None:
        self.program.write_text(script)
        self.program.chmod(0o755)

    def test_the_files_come_from_the_program_once_for_each_build_of_it(self) -> None:
        self.install(EMBED)
        log = self.program.with_suffix(".log")
        out = self.build("html")
        self.assertEqual(len(list(out.glob("_static/monscope/*/monscope-element.js"))), 1)
        self.assertTrue((out / "_images/leader-dies.svg").exists())
        first = dict(self.read)
        self.build("html")
        self.assertEqual((log.read_text(), dict(self.read)), ("embed\n", first))

        self.install(EMBED + "# upgraded\n")
        (self.root / "bin/monscope.files/stills/leader-dies.txt").write_text("title Upgraded\n")
        self.assertIn('alt="Upgraded"', (self.build("html") / "index.html").read_text())
        self.assertEqual(log.read_text(), "embed\nembed\n")

    def test_latex_omits_the_svg_without_a_warning(self) -> None:
        self.install(EMBED)
        out = self.build("latex", latex_documents=[("index", "book.tex", "Monitors", "", "manual")])
        tex = (out / "book.tex").read_text()
        self.assertIn("at 12s kill 0", tex)
        self.assertNotIn("sphinxincludegraphics", tex)

    def test_the_cached_files_stay_out_of_an_epub(self) -> None:
        self.install(EMBED)
        self.doctrees = self.root / "_build/epub/.doctrees"
        out = self.build("epub", version="1", epub_copyright="Nobody", suppress_warnings=["epub.unknown_project_files"])
        with zipfile.ZipFile(next(out.glob("*.epub"))) as book:
            self.assertEqual([name for name in book.namelist() if name.endswith(".svg")], ["_images/leader-dies.svg"])

    def test_without_the_program_the_error_says_what_to_install(self) -> None:
        with self.assertRaisesRegex(ConfigError, "`monscope` CLI, which is not on PATH.*cargo install"):
            self.build("html")

    def test_a_published_folder_needs_no_program(self) -> None:
        page = (self.build("html", monscope_url="https://example.org/monscope") / "index.html").read_text()
        self.assertIn('src="https://example.org/monscope/monscope-element.js"', page)

    def test_a_failure_of_the_program_is_reported_and_not_cached(self) -> None:
        self.install(EMBED + "echo 'error: disk full' >&2\nexit 2\n")
        for _ in range(2):
            with self.assertRaisesRegex(ConfigError, "embed` failed:\nerror: disk full"):
                self.build("html")


if __name__ == "__main__":
    unittest.main()
