"""The mon-figure directive and its roles, with the real CLI."""

import json
import os
import re
import shutil
import textwrap
from pathlib import Path
from typing import Any
from unittest import mock

from sphinx.errors import SphinxError
from sphinx_monscope import directive, files
from test_extension import PATH_WITH_CLI, Documentation

EXAMPLE = (Path(__file__).parents[2] / "examples/embed/sphinx/figure.rst").read_text()
SENTENCE = "Kill the leader, and watch mon.b lead\nfor a minute."
BUILT_IN = "\n.. mon-figure:: leader-dies\n"
EPUB: dict[str, Any] = {"version": "1", "epub_copyright": "Example"}


class FigureDocumentation(Documentation):
    """Has only the CLI on PATH, so that the results do not depend on the installed converters."""

    def setUp(self) -> None:
        super().setUp()
        program = shutil.which("monscope", path=PATH_WITH_CLI)
        assert program, "run `make examples` first"
        self.cli = self.root / "bin/monscope"
        self.cli.parent.mkdir()
        self.cli.symlink_to(program)
        patch = mock.patch.dict(os.environ, {"PATH": str(self.cli.parent)})
        patch.start()
        self.addCleanup(patch.stop)

    def html(self, *expected: str, **settings: Any) -> str:
        return (self.build("html", *expected, **settings) / "index.html").read_text()

    def latex(self, *expected: str, **settings: Any) -> str:
        return next(self.build("latex", *expected, **settings).glob("*.tex")).read_text()


class Figures(FigureDocumentation):
    def test_the_example_has_links_the_element_and_a_picture(self) -> None:
        self.write("index", EXAMPLE + '   note 1s "</pre><b>"\n')
        html = self.html()
        for part in (
            '<a data-do="kill a" data-expect="leader b" href="#failover">Kill the leader</a>',
            '<a data-mon="b" href="#failover">mon.b</a>',
            '<a data-play="85s" href="#failover">for a minute</a>',
            'actions="kill b; restart a; partition a b | c d e" class="monscope" from="10s" id="failover" steps="">',
            'monitors 5\nnote 1s &quot;&lt;/pre&gt;&lt;b&gt;&quot;</pre><img src="_images/',
        ):
            self.assertIn(part, html)

    def test_options_become_attributes(self) -> None:
        self.write("index", """
            .. mon-figure:: even-split
               :to: 40s
               :autoplay:
               :loop:
               :seed: 7
               :theme: dark
               :lang: zh
               :class: ours
               :page: https://example.org/other/
        """)
        (tag,) = re.findall(r"<mon-figure [^>]*>", self.html(monscope_page_url="https://example.org/m/"))
        self.assertLessEqual({
            'scenario="even-split"', 'to="40s"', 'autoplay=""', 'loop=""', 'seed="7"', 'theme="dark"', 'lang="zh"',
            'class="ours"', 'page="https://example.org/other/"',
        }, set(tag.strip("<>").split()))

    def test_id_is_a_synonym_of_name(self) -> None:
        self.write("index", EXAMPLE.replace(":name:", ":id:"))
        html = self.html()
        self.assertIn('id="failover" steps="">', html)
        self.assertIn('<a data-mon="b" href="#failover">', html)

    def test_a_warning_of_the_checker_does_not_fail_a_figure_with_steps(self) -> None:
        self.write("index", ":mon-do:`commit 1.000`\n\n.. mon-figure::\n   :steps:\n\n   monitors 3\n")
        self.assertIn('data-do="commit 1.000"', self.html())

    def test_a_line_that_needs_a_link_for_its_effect_is_drawn(self) -> None:
        self.write("index", ":mon-do:`cut a - b`\n\n.. mon-figure::\n\n   monitors 3\n   at 60s heal\n")
        self.assertIn("<img", self.html())

    def test_pages_load_only_what_they_use(self) -> None:
        on_click = '.. raw:: html\n\n   <mon-scope load="click"></mon-scope>\n\n'
        scope, figure = files.ELEMENTS["mon-scope"], files.ELEMENTS["mon-figure"]
        loader = ("monscope-offline.js",)
        pages = {
            "index": ("``<mon-figure>``", ()),
            "deep/figure": (BUILT_IN, loader + figure),
            "click": (on_click, loader + scope[:1]),
            "both": (f"{on_click}.. monscope:: leader-dies\n{BUILT_IN}", loader + scope + figure),
        }
        for name, (text, _) in pages.items():
            self.write(name, f":orphan:\n\n{text}")
        out = self.build("html")
        for name, (_, expected) in pages.items():
            page = out / f"{name}.html"
            urls = re.findall(r'"([./]*_static/monscope/[^"?]+)', page.read_text().split("</head>")[0])
            self.assertCountEqual([Path(url).name for url in urls], expected)
            self.assertTrue(all((page.parent / url).exists() for url in urls), urls)
        html = (self.build("html", monscope_url="https://example.org/m") / "deep/figure.html").read_text()
        self.assertIn(f'<link rel="preload" as="fetch" crossorigin href="https://example.org/m/{figure[1]}">', html)
        self.assertNotIn("monscope-offline", html)

    def test_warnings_name_the_line(self) -> None:
        (self.root / "own.txt").write_text("monitors 3\nat 1s kill y\n")
        self.write("index", """
            .. mon-figure::
               :from: 10s
               :to: 350ms
               :view: sequnce
               :lop:
               :actions: kill a; kil b

               monitors 3

            :mon:`x <missing: a>` :mon-play:`voet` :mon-play:`10`

            .. mon-figure::
               :lang: zh

               monitors 3
               at 1s kill z

            .. mon-figure::

               monitors 3
               ask 1s "Who?" a* b

            .. mon-figure:: own.txt

            .. mon-figure:: leader-dies

            :mon-do:`kill x`
        """)
        self.write("other", ":orphan:\n\n:mon:`a`")
        self.html(*(f"{place}: WARNING: monscope: {message}" for place, message in [
            ("index.rst:3", "to: expected a time after `10s`"),
            ("index.rst:4", "view: `sequnce` is not a view"),
            ("index.rst:5", "`lop` is not an option of this directive; did you mean `loop`?"),
            ("index.rst:6", "`kil` is not an action"),
            ("index.rst:10", "this page has no figure named `missing`"),
            ("index.rst:10", "`voet` is not a phase"),
            ("index.rst:10", "expected a time such as"),
            ("index.rst:16", "`z` is not a monitor"),
            ("index.rst:21", "a figure cannot show `ask`"),
            ("index.rst:27", "`x` is not a monitor"),
            ("own.txt:2", "`y` is not a monitor"),
            ("other.rst:3", "this page has no figure for this link"),
        ]))

    def test_times_and_actions_have_the_grammar_of_scenarios(self) -> None:
        self.write("index", f"{BUILT_IN}   :from: 0.5m\n   :to: 1 min\n   :actions: Kill a, b\n\n:mon-play:`40,5 s`\n")
        self.assertIn('from="0.5m"', self.html())
        self.write("other", f":orphan:\n{BUILT_IN}   :from: 1.5m\n   :to: 80s\n\n:mon-play:`12,000ms`\n")
        self.html("to: expected a time after `1.5m`", "found `12,000ms`")

    def test_only_an_action_on_one_monitor_can_have_a_wildcard(self) -> None:
        self.write("index", f"{BUILT_IN}   :actions: kill *; restart *\n")
        self.assertIn('actions="kill *; restart *"', self.html())
        self.write("other", f":orphan:\n{BUILT_IN}   :actions: cut * - b\n")
        self.html("`cut * - b` is not an action on one monitor")

    def test_text_that_only_the_cli_can_run_is_refused(self) -> None:
        for name in ("mon-figure", "monscope"):
            self.write(name, f":orphan:\n\n.. {name}::\n\n   monitors 3\n   Thanks a lot.\n")
        self.write("index", ".. mon-figure::\n\n   monitors 3\n   > at 1s kill a\n")
        self.html(
            "mon-figure.rst:6: WARNING: monscope: `Thanks` is not a keyword",
            "monscope.rst:3: WARNING: monscope: line 2: `Thanks` is not a keyword",
            "index.rst:4: WARNING: monscope: `>` is not a keyword",
        )

    def test_a_lesser_problem_is_logged_without_failing_the_build(self) -> None:
        self.write("index", ".. mon-figure::\n\n   monitors 3\n   at 12.000ms kill a\n")
        self.html()
        self.assertIn("read as a decimal point", self.log.getvalue())

    def test_a_faulty_scenario_gets_the_error_of_the_editor(self) -> None:
        cases = json.loads((Path(__file__).parents[1] / "documents/faulty_scenarios.json").read_text())
        self.write("index", "Index")
        for index, case in enumerate(cases):
            directive_name = "monscope" if re.search(r"\n(ask|compare) ", case["text"]) else "mon-figure"
            self.write(f"case{index}", f":orphan:\n\n.. {directive_name}::\n\n{textwrap.indent(case['text'], '   ')}")
        self.build("text", *(f"case{index}.rst:" for index in range(len(cases))))
        for index, case in enumerate(cases):
            self.assertRegex(self.complaints.getvalue(), rf"case{index}\.rst:.*WARNING.*{re.escape(case['advice'])}")

    def test_each_error_in_a_scenario_gets_its_own_warning(self) -> None:
        self.write("index", ".. mon-figure::\n\n   monitors 3\n   at 1s kill z\n   at 2s kil a\n")
        self.html(
            "index.rst:4: WARNING: monscope: `z` is not a monitor",
            "index.rst:5: WARNING: monscope: `kil` is not an action",
        )

    def test_links_reach_their_figures_when_ids_are_normalized_or_collide(self) -> None:
        self.write("index", f"Vote\n====\n\n:mon:`a`\n{BUILT_IN}   :name: 选举\n\n:mon:`选举: a`\n\n"
                            ".. toctree::\n\n   other\n")
        self.write("other", f"Other :mon:`a`\n==============\n{BUILT_IN}   :name: Other_A\n{BUILT_IN}   :name: vote\n\n"
                            f":mon:`Other_A: a` :mon:`vote: a` :mon:`a`\n{BUILT_IN}\n:mon:`a`\n")
        cases = [("html", "other", [0, 0, 1, 2, 2]), ("singlehtml", "index", [0, 0, 1, 1, 2, 3, 3])]
        for builder, page, order in cases:
            html = (self.build(builder) / f"{page}.html").read_text()
            ids = re.findall(r'<mon-figure [^>]*\bid="([^"]+)"', html)
            self.assertEqual(re.findall(r'data-mon="a" href="#([^"]+)"', html), [ids[index] for index in order])
            self.assertEqual({html.count(f' id="{name}"') for name in ids}, {1})

    def test_a_sequence_without_an_election_has_a_picture(self) -> None:
        self.write("index", EXAMPLE.replace(":from:", ":view: sequence\n   :from:"))
        self.assertIn('</pre><img src="_images/', self.html())

    def test_a_code_figure_has_checked_options_and_a_picture(self) -> None:
        example = EXAMPLE.replace(":from:", ":view: code\n   :mon: mon.c\n   :function: defer\n   :from:")
        self.write("index", example)
        html = self.html()
        for text in ('view="code"', ' mon="c"', 'function="defer"', '</pre><img src="_images/'):
            self.assertIn(text, html)
        self.write("index", example.replace("defer", "deferr"))
        self.html("WARNING: monscope: function: `deferr` is not a function")
        self.write("index", example.replace(":mon: mon.c", ":mon: z"))
        self.html("WARNING: monscope: mon: `z` is not a monitor")

    def test_only_figures_warn_about_a_missing_cli(self) -> None:
        self.cli.unlink()
        self.write("index", f"{EXAMPLE}{BUILT_IN}\n.. monscope::\n\n   monitors 3\n")
        self.html("index.rst:7: WARNING: monscope: cannot check this scenario")
        self.html(suppress_warnings=["monscope.unchecked"])

    def test_the_list_of_comparisons_matches_the_built_in_scenarios(self) -> None:
        texts = files.BUNDLED.glob("stills/*.txt")
        names = [path.stem for path in texts if re.search(r"(?m)^(ask|compare) ", path.read_text())]
        self.assertCountEqual(names, directive.BUILT_IN_COMPARISONS)


class FiguresOnly(FigureDocumentation):
    """The package as `monscope embed --figures --sphinx` writes it: no manifest, stills or <mon-scope>."""

    def setUp(self) -> None:
        super().setUp()
        dist = self.root / "dist"
        dist.mkdir()
        for name in files.ELEMENTS["mon-figure"]:
            (dist / name).touch()
        patch = mock.patch.object(files, "BUNDLED", dist)
        patch.start()
        self.addCleanup(patch.stop)
        self.write("index", f"{EXAMPLE}{BUILT_IN}   :view: sequence\n")

    def test_the_application_and_comparisons_are_refused(self) -> None:
        self.write("index", ".. monscope:: leader-dies\n\n.. mon-figure:: exit-vs-kill\n")
        with self.assertRaisesRegex(SphinxError, "1 invalid directive"):
            self.html()
        self.assertRegex(self.complaints.getvalue(), "index.rst:1: ERROR: .* without `--figures`")
        self.assertRegex(self.complaints.getvalue(), "index.rst:3: WARNING: .* cannot show `compare`")

    def test_links_to_built_in_scenarios_are_checked(self) -> None:
        self.write("index", f":mon-do:`kill z`\n\n:mon-play:`detect`\n{BUILT_IN}   :from: 60s\n")
        self.build("text", "index.rst:1: WARNING: monscope: `z` is not a monitor", "index.rst:3: WARNING")
        self.assertEqual(re.findall(r"\[monscope\.(\w+)\]", self.complaints.getvalue()), ["action", "link"])

    def test_the_full_page_is_linked_only_if_configured(self) -> None:
        url = "https://example.org/m/index.html"
        text = (self.build("text") / "index.txt").read_text()
        self.assertIn(SENTENCE.replace("\n", " "), text)
        self.assertNotIn("https:", text)
        self.assertIn(f'page="{url}"', self.html(monscope_page_url=url))
        chapter = (self.build("epub", monscope_page_url=url, **EPUB) / "index.xhtml").read_text()
        self.assertIn(f"{url}?t=10000#s=monitors%205", chapter)

    def test_epub_has_pictures_and_plain_text(self) -> None:
        out = self.build("epub", **EPUB)
        chapter = (out / "index.xhtml").read_text()
        self.assertIn(SENTENCE, chapter)
        self.assertIn('id="failover"', chapter)
        self.assertNotRegex(chapter, "<mon-figure|preload")
        self.assertEqual([(out / url).exists() for url in re.findall(r'src="(_images[^"]+)', chapter)], [True, True])

    def test_latex_needs_a_converter(self) -> None:
        warnings = (f"index.rst:{line}: WARNING: monscope: LaTeX cannot include" for line in (7, 15))
        self.assertNotIn("includegraphics", self.latex(*warnings))
        converter = self.cli.with_name("rsvg-convert")
        converter.write_text('#!/bin/sh\ntest -s "$4" && echo %PDF >"$3"\n')
        converter.chmod(0o755)
        tex = self.latex()
        self.assertIn(SENTENCE, tex)
        self.assertEqual(tex.count("\n\n\\noindent\\sphinxincludegraphics"), 2, "each picture starts a paragraph")
        names = re.findall(r"includegraphics\{\{(.+)\}\.pdf", tex)
        self.assertEqual([(self.root / f"_build/latex/{name}.pdf").exists() for name in names], [True, True])

    def test_committed_images_need_no_tools(self) -> None:
        self.cli.unlink()
        (self.root / "own.svg").write_text('<svg xmlns="http://www.w3.org/2000/svg"/>')
        (self.root / "own.pdf").write_text("%PDF")
        self.write("index", f"Title\n=====\n{BUILT_IN}{BUILT_IN}   :image: own.*\n")
        self.assertIn('<img src="_images/own.svg"', self.html())
        self.assertIn("{{own}.pdf}", self.latex("index.rst:4: WARNING: monscope: this figure has no picture"))
