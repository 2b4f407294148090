"""The directive: reads what the author wrote, and makes the node with all that is shown where no script runs."""

from __future__ import annotations

import json
import os
import re
from pathlib import Path
from typing import Any

from docutils import nodes
from docutils.parsers.rst import directives
from sphinx.util.docutils import SphinxDirective

from . import files, film, problems
from .options import ATTRIBUTES, one_of
from .page import public_address, wishes


class monscope(nodes.General, nodes.Element):  # noqa: N801 (docutils calls visitors by this name)
    """A cluster. ``attributes`` are the element's, ``scenario`` is its text, the children are for those without it;
    with ``has_poster`` the picture among them is seen until the cluster is there; with ``is_drawn`` that picture is
    monscope's and not the author's."""


#: Options that the element doesn't have.
COMMON = ("class", "name", "picture")


class AnyOption(dict[str, Any]):
    """Takes every option as it is written: what is wrong with one is said by the directive itself."""

    def __getitem__(self, _name: str) -> Any:
        return lambda value: (value or "").strip()

    def __bool__(self) -> bool:
        return True


class Monscope(SphinxDirective):
    optional_arguments = 1
    has_content = True
    option_spec = AnyOption()

    def run(self) -> list[nodes.Node]:
        try:
            return [self.cluster()]
        except ValueError as error:
            problems.remember(self.env, self.get_location())
            raise self.error(f"monscope: {error}") from error

    def cluster(self) -> monscope:
        if bool(self.arguments) == bool(self.content):
            raise ValueError("expected either the name of a built-in scenario or a scenario as the directive's content")
        attributes = {}
        for name, value in self.options.items():
            one_of("an option of this directive", name, (*ATTRIBUTES, *COMMON))
            if name in ATTRIBUTES:
                try:
                    attributes[name] = ATTRIBUTES[name](value)
                except ValueError as error:
                    raise ValueError(f"{name}: {error}") from error
        text = scenario = "\n".join(self.content)
        picture = self.options.get("picture")
        if self.arguments:
            attributes["scenario"] = name = self.arguments[0]
            text, still = built_in(name, files.folder(self.config), Path(self.env.doc2path(self.env.docname)).parent)
            picture = picture or still
        elif not picture and "seed" not in attributes:
            # With another seed it would be another run.
            picture = film.draw(self.env, text, attributes.get("theme", "auto"), self.get_location())
        has_poster = bool(picture) and ("picture" in self.options or not self.arguments)
        node = monscope(attributes=attributes, scenario=scenario, has_poster=has_poster)
        node["is_drawn"] = not self.options.get("picture")
        node["classes"] = directives.class_option(self.options.get("class") or "monscope")
        self.set_source_info(node)
        if self.options.get("name"):
            self.add_name(node)
        link = public_address(self.config)
        node += instead(text, picture, link and link + wishes(attributes, scenario))
        for child in node.children:
            self.set_source_info(child)
        return node


def built_in(name: str, folder: Path | None, here: Path) -> tuple[str, str]:
    """The text of a built-in scenario, and a pattern for its pictures that is relative to ``here``.

    Without the page's files both are empty, and the name cannot be checked.
    """
    if not folder:
        return "", ""
    stills = folder / "stills"
    one_of("a built-in scenario", name, tuple(sorted(path.stem for path in stills.glob("*.txt"))))
    text = (stills / f"{name}.txt").read_text(encoding="utf-8")
    return text, os.path.relpath(stills / f"{name}.*", here).replace(os.sep, "/")


#: A title in quotes, or the rest of its line up to a comment: that begins after a blank, and `Rack #4` has none.
TITLE = re.compile(r'^[ \t]*title[ \t]+(?:("(?:[^"\\]|\\.)*")|(.*?))(?:[ \t]+#(?!\d).*)?[ \t]*$', re.MULTILINE)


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
