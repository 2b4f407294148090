"""Passes the figures of a document, with their links, to ``monscope check``, and reports what it finds."""

from __future__ import annotations

import json
import re
import shutil
from dataclasses import dataclass, field
from html import escape
from typing import TYPE_CHECKING, Any

from sphinx.util import logging

from . import files
from .options import warn
from .page import mon_figure, mon_link, monscope

if TYPE_CHECKING:
    from sphinx.environment import BuildEnvironment

logger = logging.getLogger(__name__)

UNCHECKED = 'cannot check this scenario, because {}, or add "monscope.unchecked" to suppress_warnings in conf.py'
MISSING_CLI = UNCHECKED.format("the `monscope` CLI is not on PATH; install it")
OLD_CLI = UNCHECKED.format("the `monscope` CLI has no `check` command; upgrade it")


@dataclass
class Figure:
    """The node of either directive, its links in document order, and the result of checking them."""

    node: monscope
    links: list[mon_link] = field(default_factory=list)
    is_checked: bool = False
    has_valid_scenario: bool = True
    #: The time at which a figure with steps opens, which depends on its links.
    start: str = ""

    @property
    def has_steps(self) -> bool:
        return "steps" in self.node["attributes"]


def check(env: BuildEnvironment, figures: list[Figure]) -> None:
    figures = [figure for figure in figures if needs_check(figure)]
    if not figures:
        return
    html = "".join(to_html(figure, f"figure-{index}") for index, figure in enumerate(figures))
    try:
        output = files.run("monscope", ["check", "--format=json", "-"], html, statuses=(0, 1, 2))
    except files.CommandError as error:
        warn("unchecked", f"cannot check this page, because `monscope check` failed: {error}", figures[0].node)
        env.note_reread()
        return
    if not output or not output.startswith(b"{"):
        for figure in figures:
            report_unchecked(env, figure)
        return
    for figure, result in zip(figures, json.loads(output)["figures"]):
        figure.is_checked = True
        if figure.has_steps and result["start_ms"] is not None:
            figure.start = f"{result['start_ms']}ms"
        # An older CLI has no warnings.
        for finding in result["findings"] + result.get("warnings", []):
            report_finding(figure, finding)


def needs_check(figure: Figure) -> bool:
    node = figure.node
    is_plain_built_in = node["still"] and not isinstance(node, mon_figure) and "seed" not in node["attributes"]
    return figure.has_valid_scenario and not is_plain_built_in


def to_html(figure: Figure, name: str) -> str:
    node = figure.node
    tag = "mon-figure" if isinstance(node, mon_figure) else "mon-scope"
    text = node["scenario"].removeprefix(leading_blank_lines(node))
    links = (element("a", {**link["attributes"], "href": f"#{name}"}, escape(link.astext())) for link in figure.links)
    return element(tag, {**node["attributes"], "id": name}, escape(text)) + "".join(links)


def element(tag: str, attributes: dict[str, str], content: str) -> str:
    pairs = "".join(f' {name}="{escape(value)}"' for name, value in attributes.items())
    return f"<{tag}{pairs}>{content}</{tag}>"


def leading_blank_lines(node: monscope) -> str:
    """The checker's line numbers start after these."""
    found = re.match(r"\s*\n", node["scenario"])
    return found[0] if found else ""


def report_unchecked(env: BuildEnvironment, figure: Figure) -> None:
    """Warns only where that cannot break a released project that builds with -W."""
    is_figure, has_cli = isinstance(figure.node, mon_figure), bool(shutil.which("monscope"))
    if is_figure:
        # Installing or upgrading the CLI then takes effect without a clean build.
        env.note_reread()
    if figure.has_steps and (has_cli or figure.links):
        warn("unchecked", OLD_CLI if has_cli else MISSING_CLI, figure.node)
    elif has_cli:
        logger.info("monscope: %s", OLD_CLI, location=figure.node)
    elif is_figure and figure.node["scenario"]:
        warn("unchecked", MISSING_CLI, figure.node)


def report_finding(figure: Figure, finding: dict[str, Any]) -> None:
    node, message, path, line = figure.node, finding["message"], finding["path"], finding["line"]
    is_invalid = finding["kind"] == "invalid"
    if finding["link"] is not None:
        kind, location = "action" if path == "data-do" else "link", figure.links[finding["link"]]
        # Sphinx knows only the first line of the link's paragraph.
        message += f' (link "{" ".join(location.astext().split())}")'
    elif path == "actions":
        kind, location = "action", node["option_locations"].get(path, node)
    elif path in node["option_locations"] and not line:
        kind, location, message = "option", node["option_locations"][path], f"{path}: {message}"
    else:
        kind = "scenario"
        message, location = locate(node, message, line and line + leading_blank_lines(node).count("\n"))
        figure.has_valid_scenario &= not is_invalid
    if is_invalid or (figure.has_steps and finding["kind"] != "warning"):
        warn(kind, message, location)
    else:
        # The figure runs, and released projects build with -W.
        logger.info("monscope: %s", message, location=location)


def locate(node: monscope, message: str, line: int | None) -> tuple[str, Any]:
    """The message and the location for a problem in a line of the scenario."""
    if line and isinstance(node, mon_figure) and node["scenario"]:
        source, first_line = node["scenario_start"]
        return message, f"{source}:{first_line + line - 1}"
    return f"line {line}: {message}" if line and node["scenario"] else message, node
