"""Passes the figures of a document, with their links, to ``monscope check``, and reports what it finds."""

from __future__ import annotations

import json
import re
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

MISSING_CLI = (
    "cannot check this scenario, because the `monscope` CLI is not on PATH; install it, or add "
    '"monscope.unchecked" to suppress_warnings in conf.py'
)


@dataclass
class Figure:
    """The node of either directive, its links in document order, and the result of checking them."""

    node: monscope
    links: list[mon_link] = field(default_factory=list)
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
        report = None if output is None else json.loads(output)
    except (files.CommandError, json.JSONDecodeError) as error:
        warn(env, "unchecked", f"cannot check this page, because `monscope check` failed: {error}", figures[0].node)
        return
    if report is None:
        for figure in figures:
            report_missing_cli(env, figure)
        return
    for figure, result in zip(figures, report["figures"]):
        if figure.has_steps and result["start_ms"] is not None:
            figure.start = f"{result['start_ms']}ms"
        for finding in result["findings"] + result["warnings"]:
            report_finding(env, figure, finding)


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


def report_missing_cli(env: BuildEnvironment, figure: Figure) -> None:
    """Warns only about a figure with its own scenario or with steps to check: the rest must build without the CLI."""
    if not isinstance(figure.node, mon_figure):
        return
    # Installing the CLI then takes effect without a clean build.
    env.note_reread()
    if figure.node["scenario"] or (figure.has_steps and figure.links):
        warn(env, "unchecked", MISSING_CLI, figure.node)


def report_finding(env: BuildEnvironment, figure: Figure, finding: dict[str, Any]) -> None:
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
    is_mistake_in_steps = figure.has_steps and finding["kind"] == "probable_mistake"
    if is_invalid or finding["kind"] == "false_claim" or is_mistake_in_steps:
        warn(env, kind, message, location)
    else:
        # The figure runs and its claims hold, so this must not fail a build with -W.
        logger.info("monscope: %s", message, location=location)


def locate(node: monscope, message: str, line: int | None) -> tuple[str, Any]:
    """The message and the location for a problem in a line of the scenario."""
    if line and isinstance(node, mon_figure) and node["scenario"]:
        source, first_line = node["scenario_start"]
        return message, f"{source}:{first_line + line - 1}"
    return f"line {line}: {message}" if line and node["scenario"] else message, node
