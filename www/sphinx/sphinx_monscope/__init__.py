"""The directive ``monscope``: a cluster of Ceph monitors that elects its leader, in a page made with Sphinx.

In HTML it is the element ``<mon-scope>``, whose files come with this package or from the ``monscope`` program.
Everywhere else, and for readers without scripts, it is what the directive's node contains: a still picture, the
scenario's text and a link.
"""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import TYPE_CHECKING, Any

from . import files, film, problems
from .directive import Monscope, monscope
from .page import element_address, is_page, leave_html, static_path, visit_book, visit_html, visit_text

if TYPE_CHECKING:
    from sphinx.application import Sphinx


def copy_page(app: Sphinx) -> None:
    """Puts the page's files beside the documentation."""
    source = files.folder(app.config)
    if source and is_page(app.builder) and not app.config.monscope_url:
        place = Path(app.outdir) / "_static" / static_path(app.config)
        shutil.copytree(source, place, ignore=shutil.ignore_patterns("stills"), dirs_exist_ok=True)


def load_element(app: Sphinx, _page: str, _template: str, context: dict[str, Any], _doctree: Any) -> None:
    """Only pages that have a cluster load it."""
    if is_page(app.builder) and "<mon-scope" in context.get("body", ""):
        # Without `blocking`, the fallback picture would flash before the element is defined.
        app.add_js_file(element_address(app.config), type="module", blocking="render")


def setup(app: Sphinx) -> dict[str, Any]:
    app.add_config_value("monscope_url", "", "env", [str])
    app.add_directive("monscope", Monscope)
    book = (visit_book, visit_book)
    text = (visit_text, visit_book)
    app.add_node(monscope, html=(visit_html, leave_html), latex=book, text=text, man=text, texinfo=book)
    app.connect("builder-inited", copy_page)
    app.connect("html-page-context", load_element)
    app.connect("doctree-resolved", film.leave_out)
    files.setup(app)
    problems.setup(app)
    version = files.extension_version()
    return {"version": version, "env_version": 2, "parallel_read_safe": True, "parallel_write_safe": True}
