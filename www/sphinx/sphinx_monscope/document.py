"""Completes the figures once their document has been read, because a figure's run depends on its links."""

from __future__ import annotations

from typing import TYPE_CHECKING

from docutils import nodes

from .checker import Figure, check
from .fallback import add_fallback
from .options import warn
from .page import mon_figure, mon_link, monscope

if TYPE_CHECKING:
    from sphinx.application import Sphinx
    from sphinx.environment import BuildEnvironment


def complete_figures(app: Sphinx, doctree: nodes.document) -> None:
    figures = [Figure(node, has_valid_scenario=node["is_supported"]) for node in doctree.findall(monscope)]
    bind_links(app.env, doctree, [figure for figure in figures if isinstance(figure.node, mon_figure)])
    check(app.env, figures)
    for figure in figures:
        add_fallback(app.env, figure)


def bind_links(env: BuildEnvironment, doctree: nodes.document, figures: list[Figure]) -> None:
    """Finds the figure of each link: by name, or else the next in the document, or else the last."""
    named = {figure.node["key"]: figure for figure in figures}
    for field in ("ids", "names"):
        for figure in figures:
            # A label before a directive with a caption belongs to the node around both.
            labels = figure.node.parent[field] if isinstance(figure.node.parent, nodes.figure) else []
            named.update(dict.fromkeys([*labels, *figure.node[field]], figure))
    passed = 0
    for node in doctree.findall(nodes.Element):
        if isinstance(node, mon_figure):
            passed += 1
        # Copies in a table of contents or a substitution's definition do not become links, so they are not steps.
        if not isinstance(node, mon_link) or isinstance(node.parent, (nodes.reference, nodes.substitution_definition)):
            continue
        name = node["figure"]
        if not figures or (name and name not in named):
            missing = f"figure named `{name}`; check the figure's :name:" if name else "figure for this link"
            warn(env, "link", f"this page has no {missing}", node)
            continue
        figure = named[name] if name else figures[min(passed, len(figures) - 1)]
        node["key"] = figure.node["key"]
        figure.links.append(node)
