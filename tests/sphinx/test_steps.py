"""Steps, claims, captions and seeds in the Sphinx extension, with the real CLI."""

import re
import subprocess

from test_figure import BUILT_IN, EPUB, FigureDocumentation

MISTAKES = """
    :mon-do:`Kill it <kill a; expect leader c>`

    :mon-do:`Again <kill a>`

    :mon:`mon.z`

    .. mon-figure::
       :from: 10s
       :steps: {steps}

       monitors 3
       expect at 9s leader b
"""

#: Stands for a CLI whose `check` command prints no report.
BROKEN_CLI = """#!/bin/sh
if [ "$1" = check ]; then {failure}; fi
exec "$0.real" "$@"
"""


class Steps(FigureDocumentation):
    def test_roles_can_reset_and_expect(self) -> None:
        self.write("index", """
            :mon-do:`Kill <failover: reset; kill a; expect leader b; expect quorum b c>`
            :mon-play:`reset; 20s; expect leader a` :mon-do:`Undo <reset>` :mon-do:`kill a; reset`

            .. mon-figure::
               :name: failover
               :steps:

               monitors 3
        """)
        html = self.html("index.rst:1: WARNING: monscope: put `reset` first")
        for part in (
            '<a data-do="kill a" data-expect="leader b; quorum b c" data-reset="" href="#failover">Kill</a>',
            '<a data-expect="leader a" data-play="20s" data-reset="" href="#failover">20s</a>',
            '<a data-reset="" href="#failover">Undo</a>',
            'id="failover" steps="">',
        ):
            self.assertIn(part, html)

    def test_roles_can_set_a_value_and_an_unknown_one_warns(self) -> None:
        self.write("index", """
            :mon-do:`Five <set monitors=5; kill a; kill b; expect leader c>` :mon-do:`set monitors=3`

            :mon-do:`Seven <set monitors=7; kill a>`

            .. mon-figure::
               :name: size
               :steps:
               :vary: monitors=3,5

               monitors 3
        """)
        html = self.html("index.rst:3: WARNING: monscope: `monitors=7` is not in the figure's `vary`")
        for part in (
            '<a data-do="kill a; kill b" data-expect="leader c" data-set="monitors=5" href="#size">Five</a>',
            '<a data-set="monitors=3" href="#size">monitors=3</a>',
            'vary="monitors=3,5"',
        ):
            self.assertIn(part, html)

    def test_roles_can_play_to_a_call_and_a_missing_call_warns(self) -> None:
        self.write("index", """
            :mon-do:`Defer <failover: kill a; play Elector::defer on c; expect state c electing>`
            :mon-play:`victory on b`

            :mon-play:`Accept <handle_victory on b>`

            .. mon-figure::
               :name: failover
               :steps:
               :view: code

               monitors 3
        """)
        html = self.html("index.rst:4: WARNING")
        self.assertIn("it is called by mon.c", self.complaints.getvalue())
        for part in (
            '<a data-do="kill a" data-expect="state c electing" data-play="Elector::defer on c" href="#failover">',
            '<a data-play="victory on b" href="#failover">victory on b</a>',
        ):
            self.assertIn(part, html)

    def test_false_claims_always_warn_and_probable_mistakes_only_with_steps(self) -> None:
        self.write("index", MISTAKES.format(steps="true"))
        self.write("other", "    :orphan:\n" + MISTAKES.format(steps="false"))
        with_steps = (f"index.rst:{line}: WARNING" for line in (1, 3, 5, 12))
        without_steps = (f"other.rst:{line}: WARNING" for line in (3, 7, 14))
        self.build("text", *with_steps, *without_steps)
        self.assertRegex(self.complaints.getvalue(), r'index.rst:1: .*mon\.b.*\(link "Kill it"\)')

    def test_a_false_or_untested_claim_warns_in_every_build(self) -> None:
        (self.root / "own.txt").write_text("monitors 3\nexpect at 9s leader b\n")
        figure = "\n\n.. mon-figure::\n\n   monitors 3\n"
        pages = {
            "index": (".. monscope::\n\n   monitors 3\n   expect at 9s leader b\n", "line 2: `expect at 9s leader b`"),
            "file": (".. monscope:: own.txt\n", "line 2: `expect at 9s leader b` is false"),
            "play": (f":mon-play:`9s; expect leader b`{figure}", "`leader b` is false"),
            "role": (f":mon-play:`9s; expct leader b`{figure}", "expected a time"),
            "action": (f":mon-do:`kill a; expct leader b`{figure}", "`expct` is not an action"),
            "option": (".. mon-figure:: leader-dies\n   :expect: leader b\n", "`expect` is not an option"),
            "limit": (
                ".. monscope::\n   :image: own.svg\n\n   monitors 31\n   latency 3600s\n   expect at 900s serving\n",
                "line 3: this expectation was not checked",
            ),
        }
        (self.root / "own.svg").write_text('<svg xmlns="http://www.w3.org/2000/svg"/>')
        for name, (text, _) in pages.items():
            self.write(name, f":orphan:\n\n{text}")
        for _ in range(2):
            self.build("text", *(f"WARNING: monscope: {message}" for _, message in reversed(pages.values())))

    def test_a_lesser_problem_is_only_information_even_with_steps(self) -> None:
        self.write("index", """
            .. mon-figure::
               :steps:

               monitors 3
               at 10.000ms kill a
        """)
        self.html()
        self.assertIn("read as a decimal point", self.log.getvalue())
        self.assertEqual(self.complaints.getvalue(), "")

    def test_a_link_that_follows_a_button_does_not_warn(self) -> None:
        self.write("index", """
            Press Kill, and then :mon-play:`replay the votes <vote>`.

            .. mon-figure::
               :from: 10s
               :actions: kill a

               monitors 3
        """)
        self.assertIn('data-play="vote"', self.html())
        self.assertEqual(self.complaints.getvalue(), "")

    def test_lines_count_the_blank_lines_at_the_start_of_a_file(self) -> None:
        (self.root / "own.txt").write_text("\n\nmonitors 3\nat 1s kill y\n")
        self.write("index", ".. mon-figure:: own.txt\n")
        self.build("text", "own.txt:4: WARNING: monscope: `y` is not a monitor")

    def test_the_picture_has_the_seed_and_the_start_of_the_figure(self) -> None:
        self.write("index", ":mon-do:`kill a`\n\n.. mon-figure::\n   :steps:\n   :seed: 7\n\n   monitors 3\n")
        out = self.build("epub", **EPUB)
        (start,) = re.findall(r"\?seed=7&amp;t=([\d.]+)[^<]*?>", (out / "index.xhtml").read_text())
        self.assertGreater(float(start), 0)
        command = [str(self.cli), "picture", "-", f"--at={start}ms"]
        expected = subprocess.check_output(command, input=b"monitors 3\nseed 7")
        self.assertEqual([path.read_bytes() for path in out.glob("_images/*")], [expected])

    def test_the_packaged_picture_does_not_replace_one_of_another_run(self) -> None:
        self.write("index", f"Title\n=====\n{BUILT_IN}   :seed: 7\n\n.. monscope:: leader-dies\n   :seed: 7\n")
        self.assertEqual(re.findall(r'<img src="_images/[\w-]+(\.[\w.]+)"', self.html()), [".monscope.svg"] * 2)
        self.assertNotIn("includegraphics", self.latex("index.rst:4: WARNING: monscope: LaTeX cannot include"))

    def test_the_packaged_picture_does_not_replace_the_start_of_a_figure_with_steps(self) -> None:
        self.write("index", f"Title\n=====\n{BUILT_IN}   :steps:\n{BUILT_IN}")
        tex = self.latex("index.rst:4: WARNING: monscope: LaTeX cannot include")
        self.assertEqual(tex.count("{{leader-dies}.pdf}"), 1)

    def test_every_builder_writes_the_caption(self) -> None:
        self.write("index", f"Title\n=====\n\n:numref:`label` :mon:`label: a`\n\n.. _label:\n{BUILT_IN}   :name: own\n"
                            f"   :caption: Failover to :mon:`b`\n{BUILT_IN}")
        html = self.html(numfig=True)
        self.assertRegex(html, r'(?s)</mon-figure>\s*<figcaption>.*-number.*Failover to <a data-mon="b" href="#own">')
        self.assertIn('<a data-mon="a" href="#own">', html)
        outputs = {"latex": "*.tex", "epub": "index.xhtml", "text": "*.txt", "man": "*.1", "texinfo": "*.texi"}
        for builder, pattern in outputs.items():
            self.assertIn("Failover to b", next(self.build(builder, numfig=True, **EPUB).glob(pattern)).read_text())

    def test_a_failed_check_is_reported_and_the_picture_is_still_drawn(self) -> None:
        self.cli.rename(self.cli.with_suffix(".real"))
        self.write("index", ".. mon-figure::\n   :seed: 7\n\n   monitors 3\n")
        warning = "index.rst:1: WARNING: monscope: cannot check this page, because `monscope check` failed: "
        for failure, reason in (("echo 'no memory' >&2; exit 2", "no memory"), ("echo text; exit", "Expecting value")):
            self.cli.write_text(BROKEN_CLI.format(failure=failure))
            self.cli.chmod(0o755)
            self.assertIn('monitors 3</pre><img src="_images/', self.html(warning + reason))
