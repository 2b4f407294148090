"""Output without scripts must not reveal the answers of a lesson."""

import json
import re
import shutil
import textwrap
import zipfile
from pathlib import Path
from unittest import mock

from sphinx.errors import SphinxError
from sphinx_monscope import files
from test_figure import EPUB, FigureDocumentation

#: One word, so that neither line wrapping nor URL encoding can hide it from a search.
SECRET = "SPOILER"
LESSON = f"""\
title Hung
monitors 3
note 10s "mon.a is the leader."
at 12s pause a
ask 12s "Which monitor will lead?" b* c
because c "{SECRET}"
note 35s "{SECRET}"
"""
QUESTION = {"at_ms": 12000, "question": "Who?", "answers": [{"text": "b", "right": True}, {"text": SECRET}]}
JSON_LESSON = json.dumps({"monscope": 1, "title": "Hung", "monitors": 3, "ask": [QUESTION]})
SENTENCE = "Hung: this lesson is interactive."
BOOK_BUILDERS = ("epub", "gettext", "htmlhelp", "latex", "man", "pseudoxml", "qthelp", "texinfo", "text", "xml")
BOOK_SETTINGS = {
    **EPUB,
    "gettext_additional_targets": ["literal-block", "image"],
    "suppress_warnings": ["monscope.scenario", "monscope.image"],
}


def inline(directive: str, scenario: str, options: str = "") -> str:
    return f".. {directive}::\n{options}\n{textwrap.indent(scenario, '   ')}\n\n"


def read_all(folder: Path) -> str:
    """The text of every output file, including the members of an EPUB."""
    contents = [path.read_bytes() for path in folder.rglob("*") if path.is_file() and path.suffix != ".epub"]
    for path in folder.glob("*.epub"):
        with zipfile.ZipFile(path) as book:
            contents.extend(book.read(name) for name in book.namelist())
    return b"\n".join(contents).decode(errors="replace")


class Lessons(FigureDocumentation):
    def assert_no_answers(self, output: str) -> None:
        self.assertEqual(re.findall(rf".{{0,40}}(?:{SECRET}|#s=)", output), [])

    def text_of(self, scenario: str, **settings: str) -> str:
        """The text output for a scenario file, on one line."""
        (self.root / "lesson.txt").write_bytes(scenario.encode())
        self.write("index", "Title\n=====\n\n.. monscope:: lesson.txt\n")
        shutil.rmtree(self.root / "_build", ignore_errors=True)
        out = self.build("text", suppress_warnings=["monscope.scenario"], **settings)
        return " ".join((out / "index.txt").read_text().split())

    def test_a_file_must_be_utf8(self) -> None:
        scenario = "monitors 3\r\ntitle 脑裂\r\n"
        self.write("index", "Title\n=====\n\n.. monscope:: lesson.txt\n")
        for content, complaint in (
            (scenario.encode("gbk"), "line 2 is not valid UTF-8"),
            (scenario.encode("utf-16"), "line 1 is not valid UTF-8"),
            ("monitors 3".encode("utf-16-le"), "line 1 has a zero byte"),
        ):
            (self.root / "lesson.txt").write_bytes(content)
            with self.assertRaises(SphinxError):
                self.build("text")
            self.assertIn(f"cannot read `lesson.txt`: {complaint}", self.complaints.getvalue())
        for encoding in ("utf-8", "utf-8-sig"):
            (self.root / "lesson.txt").write_bytes(scenario.encode(encoding))
            shutil.rmtree(self.root / "_build", ignore_errors=True)
            self.assertIn("title 脑裂", (self.build("text") / "index.txt").read_text(encoding="utf-8"))

    def test_no_builder_without_scripts_writes_the_answers(self) -> None:
        (self.root / "lesson.txt").write_text(LESSON)
        uses = (
            f".. {name}:: lesson.txt\n   :caption: Quiz\n\n{inline(name, LESSON)}{inline(name, JSON_LESSON)}"
            for name in ("monscope", "mon-figure")
        )
        self.write("index", "Title\n=====\n\n" + "".join(uses))
        for builder in BOOK_BUILDERS:
            with self.subTest(builder):
                # gettext cannot share its environment with the other builders.
                self.doctrees = self.root / "_build/doctrees" / ("gettext" if builder == "gettext" else "shared")
                output = read_all(self.build(builder, **BOOK_SETTINGS))
                self.assert_no_answers(output)
                self.assertIn("Quiz" if builder == "gettext" else SENTENCE, output)

    def test_every_spelling_of_a_question_is_recognized(self) -> None:
        prefixes = (" \t ask", "ASK", "Ask:", "ask=", "\uff41\uff53\uff4b", "\u3000ask", "a\u00adsk", ", ask", "> ask")
        scenarios = [
            *(LESSON.replace("ask", prefix) for prefix in prefixes),
            *(LESSON.replace("\n", line_break) for line_break in ("\r\n", "\r", "\x85", "\u2028")),
            f'\ufeffask 1s "{SECRET}" b* c\ntitle Hung\nmonitors 3',
            f"\ufeff{JSON_LESSON}",
            JSON_LESSON.replace('"ask":', '"\\u0061sk"\r\n:'),
            # The answers of an invalid lesson are hidden too.
            JSON_LESSON.replace('"ask"', '"asks"'),
        ]
        for scenario in scenarios:
            with self.subTest(scenario):
                text = self.text_of(scenario)
                self.assert_no_answers(text)
                self.assertIn(SENTENCE, text)
        self.assert_no_answers(self.text_of(JSON_LESSON[:-1]))

    def test_a_scenario_without_questions_keeps_its_text_and_link(self) -> None:
        for scenario in (
            "monitors 3\n# ask the operator first",
            "title Why ask?\nmonitors ask b c\nnote 1s 'JSON has \"ask\": a list'",
            '{"monscope": 1, "monitors": [\n"ask", "b"], "ask": []}',
        ):
            with self.subTest(scenario):
                text = self.text_of(scenario)
                self.assertIn(" ".join(scenario.split()), text)
                self.assertIn("#s=", text)

    def test_the_reader_is_sent_to_the_html_documentation(self) -> None:
        self.assertRegex(self.text_of(LESSON), f"{SENTENCE} .* HTML version .*<https://docs.example.org/>")
        self.assertRegex(self.text_of(LESSON, html_baseurl=""), f"{SENTENCE} [^<]* HTML version [^<]*$")
        self.assertIn("交互式课程", self.text_of(LESSON, language="zh_CN"))

    def test_the_picture_does_not_show_the_outcome(self) -> None:
        self.write("index", "Title\n=====\n\n" + inline("monscope", LESSON, "   :t: 35s\n"))
        for builder in ("epub", "html"):
            (picture,) = self.build(builder, **EPUB).glob("_images/*.svg")
            self.assertNotRegex(picture.read_text(), f"{SECRET}|leads")

    def test_html_has_the_scenario_only_as_the_hidden_text_of_the_element(self) -> None:
        self.write("index", f"Title\n=====\n\n{inline('monscope', LESSON)}{inline('mon-figure', LESSON)}")
        for builder in ("html", "dirhtml", "singlehtml"):
            with self.subTest(builder):
                html = (self.build(builder, **BOOK_SETTINGS) / "index.html").read_text()
                visible, count = re.subn(rf"<pre hidden>title Hung[^<]*{SECRET}&quot;</pre>", "", html)
                self.assert_no_answers(visible)
                self.assertEqual((count, visible.count(SENTENCE)), (2, 2))
        self.assertNotIn(SECRET.lower(), (self.root / "_build/html/searchindex.js").read_text().lower())

    def test_a_built_in_lesson_keeps_the_link_that_has_only_its_name(self) -> None:
        dist = self.root / "dist"
        shutil.copytree(files.BUNDLED, dist, ignore=shutil.ignore_patterns("*.wasm"))
        (dist / "stills/leader-dies.txt").write_text(LESSON)
        self.write("index", "Title\n=====\n\n.. monscope:: leader-dies\n")
        with mock.patch.object(files, "BUNDLED", dist):
            text = (self.build("text") / "index.txt").read_text()
        self.assert_no_answers(text)
        self.assertIn("?scenario=leader-dies", re.sub(r"\s", "", text))
