"""The directives and roles: they read what the author wrote, and create the nodes."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any, ClassVar

from docutils import nodes
from docutils.parsers.rst import directives
from sphinx.util.docutils import ReferenceRole, SphinxDirective

from . import files
from .options import ATTRIBUTES, FIGURE_ATTRIBUTES, link_attributes, milliseconds, one_of, remember, warn
from .page import mon_figure, mon_link, monscope
from .scenario import decode, has_questions

if TYPE_CHECKING:
    from sphinx.environment import BuildEnvironment

#: Options that the elements don't have. `picture` is a synonym of `image`.
COMMON = ("caption", "class", "name", "image", "picture")

#: Listed here because a figures-only folder lacks the text of the built-in scenarios.
BUILT_IN_COMPARISONS = (
    "classic-vs-connectivity",
    "exit-vs-kill",
    "simulated-and-real",
    "three-vs-four",
    "why-admit-outsider",
    "why-majority",
    "why-voter-grace",
    "why-wait-for-all",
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
        node.attributes.update(
            attributes=self.attributes,
            scenario=self.scenario,
            text=self.text,
            is_lesson=has_questions(self.text),
            image=self.image,
            still=self.still,
            option_locations={name: self.option_location(name) for name in self.options},
        )
        self.set_source_info(node)
        if self.options.get("name"):
            self.add_name(node)
        return self.with_caption(node) if self.options.get("caption") else [node]

    def with_caption(self, node: monscope) -> list[nodes.Node]:
        """Wraps the node in a standard figure, which every builder can write and number."""
        content, messages = self.state.inline_text(self.options["caption"], self.lineno)
        caption = nodes.caption(self.options["caption"], "", *content)
        for link in caption.findall(mon_link):
            link["figure"] = link["figure"] or node.get("key", "")
        figure = nodes.figure("", node, caption)
        for part in (figure, caption):
            self.set_source_info(part)
        return [figure, *messages]

    def option_location(self, name: str) -> str:
        lines = enumerate(self.block_text.splitlines())
        offset = next((index for index, line in lines if line.lstrip().startswith(f":{name}:")), 0)
        return "{}:{}".format(*self.state_machine.get_source_and_line(self.lineno + offset))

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
        if "." in name or "/" in name or (name and Path(self.env.relfn2path(name)[1]).is_file()):
            relative, self.file = self.env.relfn2path(name)
            self.env.note_dependency(relative)
            try:
                self.text = self.scenario = decode(Path(self.file).read_bytes())
            except (OSError, ValueError) as error:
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
        return monscope(is_supported=True)


class MonFigure(ScenarioDirective):
    tag = "mon-figure"
    validators = FIGURE_ATTRIBUTES
    missing_assets = "the installed web assets do not support figures; upgrade monscope and this extension"

    def create_node(self) -> monscope:
        key = f"mon-figure-{files.digest(self.env.docname.encode())[:8]}-{self.env.new_serialno(self.tag)}"
        return mon_figure(key=key, scenario_start=self.scenario_start(), is_supported=self.check_features())

    def reject_option(self, name: str, message: str) -> None:
        warn(self.env, "option", message, self.option_location(name))

    def read_options(self) -> None:
        # Fenced blocks and HTML call the name `id`.
        if "id" in self.options:
            name = self.options.pop("id")
            if self.options.setdefault("name", name) != name:
                self.reject_option("id", "id: `:id:` is a synonym of `:name:`; remove one of them")
        super().read_options()
        for flag in ("loop", "autoplay", "steps"):
            if self.attributes.get(flag) in ("0", "false"):
                del self.attributes[flag]
        start, end = self.attributes.get("from", "0s"), self.attributes.get("to")
        start_ms, end_ms = milliseconds(start), milliseconds(end) if end else None
        if start_ms is not None and end_ms is not None and end_ms <= start_ms:
            self.reject_option("to", f"to: expected a time after `{start}`, found `{end}`")
            del self.attributes["to"]
        if self.config.monscope_page_url:
            self.attributes.setdefault("page", self.config.monscope_page_url)

    def scenario_start(self) -> tuple[Any, Any]:
        """The file and the line at which the scenario's text starts."""
        return self.state_machine.get_source_and_line(self.content_offset + 1) if self.content else (self.file, 1)

    def check_features(self) -> bool:
        """Warns about a scenario that needs ``<mon-scope>``, even without the CLI. Returns False if it does."""
        pattern = r'"(ask|compare)"\s*:\s*\[\s*\{' if is_json(self.text) else r"(?im)^[ \t]*(ask|compare)\b"
        if found := re.search(pattern, self.text):
            keyword, line = found[1], self.text.count("\n", 0, found.start()) + 1
        elif self.attributes.get("scenario") in BUILT_IN_COMPARISONS:
            keyword, line = "compare", 1
        else:
            return True
        source, first_line = self.scenario_start()
        location = f"{source}:{first_line + line - 1}" if source else self.get_location()
        warn(self.env, "scenario", f"a figure cannot show `{keyword}`; use `.. monscope::`", location)
        return False


class LinkRole(ReferenceRole):
    """Reads ``text <figure: value>``, in which only the value is required."""

    def __init__(self, attribute: str) -> None:
        super().__init__()
        self.attribute = attribute

    def run(self) -> tuple[list[nodes.Node], list[nodes.system_message]]:
        # The `::` of a name such as `Elector::defer` does not end the figure's name.
        *figure_parts, value = re.split("(?<!:):(?!:)", " ".join(self.target.split()))
        figure = ":".join(figure_parts)
        value = value.strip()
        title = self.title if self.has_explicit_title else value
        try:
            attributes = link_attributes(self.attribute, value)
        except ValueError as error:
            warn(self.env, "link", error, self.get_location())
            return [nodes.Text(title)], []
        if attributes.keys() != {self.attribute} and not self.has_explicit_title:
            title = attributes.get(self.attribute) or attributes.get("data-set", "reset")
        link = mon_link(self.rawtext, title, figure=nodes.fully_normalize_name(figure), attributes=attributes)
        self.set_source_info(link)
        return [link], []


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
