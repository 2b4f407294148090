"""The ``mon-figure`` and ``monscope`` directives: simulations of Ceph monitor elections in Sphinx documentation.

In HTML they become ``<mon-figure>`` and ``<mon-scope>``, whose files come with this package or from the CLI.
Other formats show the content of the directive's node: a picture, the scenario's text and a link.
"""

from __future__ import annotations

import posixpath
import re
import shutil
from html import escape
from pathlib import Path
from typing import TYPE_CHECKING, Any

from . import files, options, page
from .directive import LinkRole, MonFigure, Monscope
from .document import complete_figures

if TYPE_CHECKING:
    from sphinx.application import Sphinx


def copy_page(app: Sphinx) -> None:
    """Puts the page's files beside the documentation."""
    source = files.folder(app.config)
    if source and page.is_page(app.builder) and not app.config.monscope_url:
        place = Path(app.outdir) / "_static" / page.static_path(app.config)
        shutil.copytree(source, place, ignore=shutil.ignore_patterns("stills", ".monscope-*"), dirs_exist_ok=True)


def load_elements(app: Sphinx, _page: str, _template: str, context: dict[str, Any], _doctree: Any) -> None:
    """Loads only the elements that the page uses, including those in raw HTML."""
    if not page.is_page(app.builder):
        return
    # A published folder is not on the reader's disk.
    needs_loader = not app.config.monscope_url
    for tag, (script, wasm) in files.ELEMENTS.items():
        uses = re.findall(rf"<{tag}\b[^>]*", context.get("body", ""))
        if not uses:
            continue
        folder = page.assets_address(app.config)
        if needs_loader:
            # Deferred scripts run in order, so it precedes the modules. Sphinx 6.2 does not remove duplicates.
            app.add_js_file(folder + files.OFFLINE_LOADER, loading_method="defer")
            needs_loader = False
        # Without `blocking`, the fallback picture would flash before the element is defined.
        app.add_js_file(folder + script, type="module", blocking="render")
        if all(re.search(r"""\sload=["']?click\b""", use) for use in uses):
            continue
        url = folder + wasm if "://" in folder else context["pathto"](posixpath.join("_static", folder, wasm), True)
        preload = f'<link rel="preload" as="fetch" crossorigin href="{escape(url)}">'
        context["metatags"] = f"{context.get('metatags') or ''}\n{preload}"


def setup(app: Sphinx) -> dict[str, Any]:
    app.add_config_value("monscope_url", "", "env", [str])
    app.add_config_value("monscope_page_url", "", "env", [str])
    app.add_directive("monscope", Monscope)
    app.add_directive("mon-figure", MonFigure)
    app.add_role("mon-do", LinkRole("data-do"))
    app.add_role("mon-play", LinkRole("data-play"))
    app.add_role("mon", LinkRole("data-mon"))
    book = (page.visit_book, page.visit_book)
    text = (page.visit_text, page.visit_book)
    app.add_node(page.monscope, html=(page.visit_html, page.leave_html), latex=book, text=text, man=text, texinfo=book)
    # Other formats use the visitors of the base classes.
    app.add_node(page.mon_figure, html=(page.visit_figure, page.visit_book))
    app.add_node(page.mon_link, html=(page.visit_link, page.leave_link))
    app.add_post_transform(page.FigureConverter)
    app.connect("builder-inited", copy_page)
    # Before Sphinx collects the images of the document.
    app.connect("doctree-read", complete_figures, priority=400)
    app.connect("doctree-resolved", page.prepare_output)
    app.connect("html-page-context", load_elements)
    files.setup(app)
    options.setup(app)
    version = files.extension_version()
    return {"version": version, "env_version": 5, "parallel_read_safe": True, "parallel_write_safe": True}
