"""The content for output without scripts: a picture, the scenario's text, and a link to the full page.

The text, a link that contains it, and an animation would each reveal the answers of a lesson, so a lesson has none.
"""

from __future__ import annotations

import re
from contextlib import suppress
from typing import TYPE_CHECKING

from docutils import nodes

from . import files
from .checker import Figure, locate
from .options import milliseconds, warn
from .page import mon_figure, public_address, wishes
from .scenario import title_of

if TYPE_CHECKING:
    from sphinx.config import Config
    from sphinx.environment import BuildEnvironment

#: An error of the CLI: its line in the scenario, and its message with any advice.
CLI_ERROR = re.compile(r"^error: (?:standard input: line (\d+)(?:, column \d+)?: )?(.*(?:\nhelp: .*)*)", re.MULTILINE)

#: Replaces the text and the link of a lesson.
LESSON_NOTICE = {
    "en": "{title}: this lesson is interactive. Open the HTML version of this documentation with JavaScript enabled.",
    "zh": "{title}\uff1a这是交互式课程。请启用 JavaScript 并打开本文档的 HTML 版本。",
}


def add_fallback(env: BuildEnvironment, figure: Figure) -> None:
    node = figure.node
    is_figure = isinstance(node, mon_figure)
    picture = node["image"]
    # A figure cannot run a lesson, and its picture could show any time.
    if not picture and figure.has_valid_scenario and not (is_figure and node["is_lesson"]):
        try:
            picture = draw_figure(env, figure) if is_figure else draw_application(env, figure)
        except files.CommandError as error:
            for line, message in CLI_ERROR.findall(str(error)) or [("", str(error))]:
                warn(env, "scenario", *locate(node, message, int(line or 0)))
    node["has_poster"] = bool(picture)
    # The packaged picture may also exist as PDF. It is the second choice, unless the author asked for another view.
    has_own_view = node["image"] or (is_figure and picture and view_options(env.config, node["attributes"]))
    packaged = "" if has_own_view or differs_from_packaged_run(figure) else node["still"]
    title = title_of(node["text"]) or "A cluster of Ceph monitors"
    node.extend(nodes.image(uri=uri, alt=title) for uri in (picture, packaged) if uri)
    if node["text"] and not node["is_lesson"]:
        node += nodes.literal_block(node["text"], node["text"], language="text")
    if node["is_lesson"] and node["scenario"]:
        node += lesson_notice(env.config, title)
    elif url := figure_url(env.config, figure) if is_figure else application_url(env.config, figure):
        node += nodes.paragraph("", "", nodes.reference("", f"Open the simulation: {title}", refuri=url))
    for child in node.children:
        child.source, child.line = node.source, node.line


def differs_from_packaged_run(figure: Figure) -> bool:
    """Whether the packaged picture would show another run, or another moment of it."""
    attributes = figure.node["attributes"]
    has_own_start = isinstance(figure.node, mon_figure) and (figure.has_steps or "from" in attributes)
    return has_own_start or bool(seed_options(figure))


def lesson_notice(config: Config, title: str) -> nodes.paragraph:
    notice = LESSON_NOTICE.get(config.language[:2], LESSON_NOTICE["en"]).format(title=title)
    paragraph = nodes.paragraph("", notice)
    # The page's own URL depends on the HTML builder, which is unknown here.
    if config.html_baseurl:
        paragraph += [nodes.Text(" "), nodes.reference("", config.html_baseurl, refuri=config.html_baseurl)]
    return paragraph


def draw_application(env: BuildEnvironment, figure: Figure) -> str:
    attributes, scenario, seed = figure.node["attributes"], figure.node["scenario"], seed_options(figure)
    if not scenario:
        return files.draw(env, [attributes["scenario"], *seed], "") if seed and "scenario" in attributes else ""
    # A question can come at any time, so only the start is certain to precede its answer.
    view = ["--at=0s"] if figure.node["is_lesson"] else ["--moving", "--notes"]
    return files.draw(env, ["-", *view, "--theme", attributes.get("theme", "auto"), *seed], scenario)


def draw_figure(env: BuildEnvironment, figure: Figure) -> str:
    node, attributes, seed = figure.node, with_start(figure), seed_options(figure)
    if node["still"] and not seed and not view_options(env.config, attributes):
        return ""
    arguments = [attributes.get("scenario", "-"), *seed]
    if attributes.get("view") == "sequence":
        # If only the reader starts an election, there is no diagram to draw.
        with suppress(files.CommandError):
            return files.draw(env, arguments + view_options(env.config, attributes), node["scenario"])
    return files.draw(env, arguments + view_options(env.config, {**attributes, "view": "cluster"}), node["scenario"])


def with_start(figure: Figure) -> dict[str, str]:
    """The figure's attributes, with the default for ``from`` if it has steps."""
    return {**({"from": figure.start} if figure.start else {}), **figure.node["attributes"]}


def seed_options(figure: Figure) -> list[str]:
    seed = figure.node["attributes"].get("seed")
    return [f"--seed={seed}"] if seed else []


def view_options(config: Config, attributes: dict[str, str]) -> list[str]:
    is_sequence = attributes.get("view") == "sequence"
    times = {"from": "--from", "to": "--to"} if is_sequence else {"from": "--at"}
    options = [f"{option}={attributes[name]}" for name, option in times.items() if name in attributes]
    if is_sequence:
        options.append("--sequence")
    if attributes.get("theme") == "dark":
        options.append("--dark")
    if attributes.get("lang", config.language).startswith("zh"):
        options.append("--lang=zh")
    return options


def application_url(config: Config, figure: Figure) -> str:
    page: str = config.monscope_page_url or public_address(config)
    return page and page + wishes(figure.node["attributes"], figure.node["scenario"])


def figure_url(config: Config, figure: Figure) -> str:
    attributes = with_start(figure)
    page = attributes.get("page", public_address(config))
    query = {name: value for name, value in attributes.items() if name in ("scenario", "seed", "lang")}
    if "from" in attributes:
        start_ms = milliseconds(attributes["from"])
        query["t"] = attributes["from"] if start_ms is None else f"{start_ms.normalize():f}"
    return page + wishes(query, figure.node["scenario"]) if "://" in page else ""
