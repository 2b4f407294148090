"""The directives and roles: they check what the author wrote, and create the nodes with their fallback content."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any, ClassVar

from docutils import nodes
from docutils.parsers.rst import directives
from sphinx.util.docutils import ReferenceRole, SphinxDirective

from . import files
from .options import ATTRIBUTES, FIGURE_ATTRIBUTES, LINK_ATTRIBUTES, milliseconds, one_of, remember, warn
from .page import mon_figure, mon_link, monscope, public_address, wishes

if TYPE_CHECKING:
    from sphinx.application import Sphinx
    from sphinx.environment import BuildEnvironment

#: Options that the elements don't have. `picture` is a synonym of `image`.
COMMON = ("class", "name", "image", "picture")

#: Listed here because a figures-only folder lacks the text of the built-in scenarios.
BUILT_IN_COMPARISONS = ("classic-vs-connectivity", "exit-vs-kill", "simulated-and-real", "three-vs-four")

#: An error of the CLI: its line in the scenario, and its message with any advice.
CLI_ERROR = re.compile(r"^error: (?:standard input: line (\d+)(?:, column \d+)?: )?(.*(?:\nhelp: .*)*)", re.MULTILINE)

UNCHECKED = (
    "cannot check this scenario, because the `monscope` CLI is not on PATH; install it, "
    'or add "monscope.unchecked" to suppress_warnings in conf.py'
)


class AnyOption(dict[str, Any]):
    """Takes every option as it is written: what is wrong with one is said by the directive itself."""

    def __getitem__(self, _name: str) -> Any:
        return lambda value: (value or "").strip()

    def __bool__(self) -> bool:
        return True


class ScenarioDirective(SphinxDirective):
    """The base of both directives."""

    optional_arguments = 1
    has_content = True
    option_spec = AnyOption()

    tag: ClassVar[str]
    validators: ClassVar[dict[str, Callable[[str], str]]]
    missing_assets: ClassVar[str]

    def run(self) -> list[nodes.Node]:
        try:
            if not files.has_element(self.config, self.tag):
                raise ValueError(self.missing_assets)
            self.read_options()
            self.read_scenario()
            node = self.create_node()
            node["classes"] = directives.class_option(self.options.get("class") or "monscope")
        except ValueError as error:
            remember(self.env, self.get_location())
            raise self.error(f"monscope: {error}") from error
        node.attributes.update(attributes=self.attributes, scenario=self.scenario, is_drawn=not self.image)
        for part in (node, *node.children):
            self.set_source_info(part)
        if self.options.get("name"):
            self.add_name(node)
        return [node]

    def create_node(self) -> monscope:
        raise NotImplementedError

    def reject_option(self, name: str, message: str) -> None:
        raise ValueError(message)

    def read_options(self) -> None:
        self.image: str = self.options.get("image") or self.options.get("picture", "")
        self.attributes: dict[str, str] = {}
        for name, value in self.options.items():
            try:
                one_of("an option of this directive", name, (*self.validators, *COMMON))
                if name in self.validators:
                    self.attributes[name] = self.validators[name](value)
            except ValueError as error:
                self.reject_option(name, f"{name}: {error}" if name in self.validators else str(error))

    def read_scenario(self) -> None:
        """``scenario`` becomes the element's content, and is empty for a built-in; ``text`` is set for both."""
        if bool(self.arguments) == bool(self.content):
            raise ValueError("expected either the name of a built-in scenario or a scenario as the directive's content")
        self.text = self.scenario = "\n".join(self.content)
        self.still = self.file = ""
        name = "".join(self.arguments)
        if "." in name or "/" in name:
            relative, self.file = self.env.relfn2path(name)
            self.env.note_dependency(relative)
            try:
                self.text = self.scenario = Path(self.file).read_text(encoding="utf-8-sig")
            except (OSError, UnicodeError) as error:
                raise ValueError(f"cannot read `{name}`: {error}") from error
        elif name:
            self.attributes["scenario"] = name
            self.text, self.still = built_in(self.env, name)


class Monscope(ScenarioDirective):
    tag = "mon-scope"
    validators = ATTRIBUTES
    missing_assets = (
        "this copy of the extension supports only figures; use `.. mon-figure::`, "
        "or run `monscope embed --sphinx` again without `--figures`"
    )

    def create_node(self) -> monscope:
        poster = self.image
        # With another seed it would be another run.
        if self.scenario and not poster and "seed" not in self.attributes:
            arguments = ["-", "--moving", "--notes", "--theme", self.attributes.get("theme", "auto")]
            try:
                # A missing CLI is not a warning here: existing projects build with -W and without it.
                poster = files.draw(self.env, arguments, self.scenario, self.tag, self.get_location())
            except files.CommandError as error:
                for line, message in split_errors(error):
                    warn("scenario", f"line {line}: {message}" if line else message, self.get_location())
        page = self.config.monscope_page_url or public_address(self.config)
        link = page and page + wishes(self.attributes, self.scenario)
        return monscope("", *instead(self.text, poster or self.still, link), has_poster=bool(poster))


class MonFigure(ScenarioDirective):
    tag = "mon-figure"
    validators = FIGURE_ATTRIBUTES
    missing_assets = "the installed web assets do not support figures; upgrade monscope and this extension"

    def create_node(self) -> monscope:
        picture = self.draw() if self.check_features() else ""
        if "actions" in self.attributes:
            check_actions(self.text, self.attributes["actions"], self.option_location("actions"))
        key = f"mon-figure-{files.digest(self.env.docname.encode())[:8]}-{self.env.new_serialno(self.tag)}"
        return mon_figure("", *instead(self.text, self.image or picture, self.page_link()), key=key, text=self.text)

    def reject_option(self, name: str, message: str) -> None:
        warn("option", message, self.option_location(name))

    def read_options(self) -> None:
        super().read_options()
        for flag in ("loop", "autoplay"):
            if self.attributes.get(flag) in ("0", "false"):
                del self.attributes[flag]
        start, end = self.attributes.get("from", "0s"), self.attributes.get("to")
        start_ms, end_ms = milliseconds(start), milliseconds(end) if end else None
        if start_ms is not None and end_ms is not None and end_ms <= start_ms:
            self.reject_option("to", f"to: expected a time after `{start}`, found `{end}`")
            del self.attributes["to"]
        if self.config.monscope_page_url:
            self.attributes.setdefault("page", self.config.monscope_page_url)

    def option_location(self, name: str) -> str:
        lines = enumerate(self.block_text.splitlines())
        offset = next((index for index, line in lines if line.lstrip().startswith(f":{name}:")), 0)
        return "{}:{}".format(*self.state_machine.get_source_and_line(self.lineno + offset))

    def scenario_location(self, line: int) -> str:
        if self.content:
            return "{}:{}".format(*self.state_machine.get_source_and_line(self.content_offset + line))
        return f"{self.file}:{line}" if self.file else self.get_location()

    def check_features(self) -> bool:
        """Warns about a scenario that needs ``<mon-scope>``, and returns whether a figure can show it."""
        pattern = r'"(ask|compare)"\s*:\s*\[\s*\{' if is_json(self.text) else r"(?im)^[ \t]*(ask|compare)\b"
        if found := re.search(pattern, self.text):
            keyword, line = found[1], self.text.count("\n", 0, found.start()) + 1
        elif self.attributes.get("scenario") in BUILT_IN_COMPARISONS:
            keyword, line = "compare", 1
        else:
            return True
        warn("scenario", f"a figure cannot show `{keyword}`; use `.. monscope::`", self.scenario_location(line))
        return False

    def picture_options(self, *, is_sequence: bool) -> list[str]:
        attributes = self.attributes
        times = {"from": "--from", "to": "--to"} if is_sequence else {"from": "--at"}
        options = [f"{option}={attributes[name]}" for name, option in times.items() if name in attributes]
        if is_sequence:
            options.append("--sequence")
        if attributes.get("theme") == "dark":
            options.append("--dark")
        if attributes.get("lang", self.config.language).startswith("zh"):
            options.append("--lang=zh")
        return options

    def draw(self) -> str:
        """Checks the scenario with the CLI, and returns the URI of its picture, if there is one."""
        is_sequence = self.attributes.get("view") == "sequence"
        options = self.picture_options(is_sequence=is_sequence)
        if self.still and not options:
            return self.still
        source = self.attributes.get("scenario", "-")
        try:
            # Checked separately, in English, so that the line number can be read from an error.
            if not check_scenario(self.scenario, source, self.get_location()):
                # Installing the CLI then takes effect without a clean build.
                self.env.note_reread()
                if self.scenario:
                    warn("unchecked", UNCHECKED, self.get_location())
            elif not self.image:
                if is_sequence:
                    # If only the reader starts an election, there is no diagram to draw.
                    with suppress(files.CommandError):
                        return files.draw(self.env, [source, *options], self.scenario)
                return files.draw(self.env, [source, *self.picture_options(is_sequence=False)], self.scenario)
        except files.CommandError as error:
            for line, message in split_errors(error):
                warn("scenario", message, self.scenario_location(line) if line else self.get_location())
        return self.still

    def page_link(self) -> str:
        """The URL of this run in the full page, for output without scripts."""
        page = self.attributes.get("page", public_address(self.config))
        query = {name: value for name, value in self.attributes.items() if name in ("scenario", "seed", "lang")}
        if "from" in self.attributes:
            start_ms = milliseconds(self.attributes["from"])
            query["t"] = self.attributes["from"] if start_ms is None else f"{start_ms.normalize():f}"
        return page + wishes(query, self.scenario) if "://" in page else ""


class LinkRole(ReferenceRole):
    """Reads ``text <figure: value>``, in which only the value is required."""

    def __init__(self, attribute: str) -> None:
        super().__init__()
        self.attribute = attribute

    def run(self) -> tuple[list[nodes.Node], list[nodes.system_message]]:
        figure, _, value = (" ".join(part.split()) for part in self.target.rpartition(":"))
        title = self.title if self.has_explicit_title else value
        try:
            attributes = {self.attribute: LINK_ATTRIBUTES[self.attribute](value)}
        except ValueError as error:
            warn("link", error, self.get_location())
            return [nodes.Text(title)], []
        link = mon_link(self.rawtext, title, figure=nodes.fully_normalize_name(figure), attributes=attributes)
        self.set_source_info(link)
        return [link], []


def bind_links(_app: Sphinx, doctree: nodes.document) -> None:
    """Finds the figure of each link: by name, or else the next in the document, or else the last."""
    figures = list(doctree.findall(mon_figure))
    named = {name: figure for field in ("ids", "names") for figure in figures for name in figure[field]}
    passed = 0
    for node in doctree.findall(nodes.Element):
        if isinstance(node, mon_figure):
            passed += 1
        if not isinstance(node, mon_link):
            continue
        name = node["figure"]
        if not figures or (name and name not in named):
            missing = f"figure named `{name}`; check the figure's :name:" if name else "figure for this link"
            warn("link", f"this page has no {missing}", node)
            continue
        figure = named[name] if name else figures[min(passed, len(figures) - 1)]
        node["key"] = figure["key"]
        if "data-do" in node["attributes"]:
            check_actions(figure["text"], node["attributes"]["data-do"], node)


def check_scenario(text: str, source: str = "-", location: str = "") -> bool:
    """Raises ``CommandError`` if a figure would reject the scenario. Returns False without the CLI."""
    return files.run("monscope", ["picture", source, "--at=0s", "--lang=en"], text, MonFigure.tag, location) is not None


def check_actions(text: str, actions: str, location: str | nodes.Node) -> None:
    """Has the CLI parse the actions as additional lines of the scenario."""
    if not text or is_json(text):
        return
    try:
        check_scenario(text + "".join(f"\nat 3600s {action}" for action in actions.split("; ")))
    except files.CommandError as error:
        for line, message in split_errors(error):
            # An error in the scenario itself has already been reported.
            if line > text.count("\n") + 1:
                warn("action", message, location)


def split_errors(error: files.CommandError) -> list[tuple[int, str]]:
    """The line number (0 if there is none) and the message of each error, without the quoted source lines."""
    return [(int(line or 0), message) for line, message in CLI_ERROR.findall(str(error))] or [(0, str(error))]


def is_json(text: str) -> bool:
    return text.lstrip().startswith("{")


def built_in(env: BuildEnvironment, name: str) -> tuple[str, str]:
    """The text of a built-in scenario, and a pattern for its pictures.

    Without the ``stills`` folder both are empty, and the name is not checked.
    """
    folder = files.folder(env.config)
    if not folder or not (stills := folder / "stills").exists():
        return "", ""
    one_of("a built-in scenario", name, tuple(sorted(path.stem for path in stills.glob("*.txt"))))
    return (stills / f"{name}.txt").read_text(encoding="utf-8"), files.image_uri(env, stills / f"{name}.*")


#: A title in quotes, or the rest of its line up to a comment: that begins after a blank, and `Rack #4` has none.
TITLE = re.compile(r'(?im)^[ \t]*title[:\uff1a \t]+(?:("(?:[^"\\]|\\.)*")|(.*?))(?:[ \t]+#(?!\d).*)?[ \t]*$')


def title_of(text: str) -> str:
    """The title of a scenario, in either form; empty if it has none."""
    try:
        document = json.loads(text)
    except ValueError:
        found = TITLE.search(text)
        quoted, plain = found.groups() if found else (None, "")
        return json.loads(quoted, strict=False) if quoted else plain
    title = document.get("title") if isinstance(document, dict) else None
    return title if isinstance(title, str) else ""


def instead(text: str, picture: str | None, link: str) -> list[nodes.Node]:
    """What is shown where no script runs."""
    title = title_of(text) or "A cluster of Ceph monitors"
    made: list[nodes.Node] = []
    if picture:
        made.append(nodes.image(uri=picture, alt=title))
    if text:
        made.append(nodes.literal_block(text, text, language="text"))
    if link:
        made.append(nodes.paragraph("", "", nodes.reference("", f"Open the simulation: {title}", refuri=link)))
    return made
