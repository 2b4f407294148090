"""The URLs of the page's files, and how the element, or what stands for it, is written."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import quote, urlencode

from docutils import nodes

from . import files

if TYPE_CHECKING:
    from sphinx.config import Config

#: Shown in place of the element if its script does not run.
NEEDS_SERVER = {
    "en": "The interactive version needs JavaScript and a web server. It cannot start in a page opened from disk.",
    "zh": "交互版本需要 JavaScript 和 Web 服务器。直接从磁盘打开页面时无法启动。",
}


def static_path(config: Config) -> str:
    """Where the files go below ``_static``. It includes the version, so that caches never mix two."""
    return f"monscope/{files.version(config)}/"


def element_address(config: Config) -> str:
    """Of the element's script, as ``add_js_file`` takes it."""
    return (folder(config.monscope_url) if config.monscope_url else static_path(config)) + "monscope-element.js"


def public_address(config: Config) -> str:
    """Of the folder, for readers of books; empty when nobody said where it is."""
    if config.monscope_url:
        return folder(config.monscope_url)
    return folder(config.html_baseurl) + "_static/" + static_path(config) if config.html_baseurl else ""


def folder(address: str) -> str:
    return address if address.endswith("/") else address + "/"


def wishes(attributes: dict[str, str], scenario: str) -> str:
    """The part of the page's address that asks for this cluster."""
    query = urlencode({name: value or "1" for name, value in attributes.items()})
    return (f"?{query}" if query else "") + (f"#s={quote(scenario, safe='')}" if scenario else "")


def is_page(builder: Any) -> bool:
    """Does it make pages in which scripts run? EPUB and help files are HTML, too."""
    return builder.format == "html" and not builder.embedded


def image_url(builder: Any, image: nodes.image) -> str:
    """The URL of Sphinx's copy of the image, or its own URL if it is remote."""
    copied = builder.images.get(image["uri"])
    return f"{builder.imgpath}/{quote(copied)}" if copied else str(image["uri"])


def fallback(writer: Any, image: nodes.image | None) -> str:
    """What the element shows until it is defined. It never reads a ``<figure>`` as scenario text."""
    picture = ""
    if image is not None:
        url, alt = writer.attval(image_url(writer.builder, image)), writer.attval(image["alt"])
        picture = f'<img src="{url}" alt="{alt}" width="100%" loading="lazy">'
    caption = NEEDS_SERVER.get(writer.config.language[:2], NEEDS_SERVER["en"])
    return f"<figure>{picture}<figcaption>{caption}</figcaption></figure>"


def visit_html(writer: Any, node: nodes.Element) -> None:
    """The element with its fallback. The node's other children are for readers without scripts."""
    if not is_page(writer.builder):
        visit_book(writer, node)
        return
    attributes = dict(node["attributes"])
    image = next(iter(node.findall(nodes.image)), None)
    if image is not None:
        node.remove(image)
        if node["has_poster"]:
            attributes["poster"] = image_url(writer.builder, image)
    writer.body.append(writer.starttag(node, "mon-scope", "", **attributes))
    if node["scenario"]:
        # It is the element's text, which readers without scripts see as well: once is enough.
        writer.body.append(f"<pre>{writer.encode(node['scenario'])}</pre>")
        node.children = [child for child in node.children if not isinstance(child, nodes.literal_block)]
    writer.body.append(f"{fallback(writer, image)}</mon-scope>\n<noscript>\n")


def leave_html(writer: Any, _node: nodes.Element) -> None:
    if is_page(writer.builder):
        writer.body.append("</noscript>\n")


def visit_book(_writer: Any, _node: nodes.Element) -> None:
    """Before and after what the node contains, which is written like everything else."""


def visit_text(_writer: Any, node: nodes.Element) -> None:
    """Plain text has no links, and man pages hide where they lead: the address is said."""
    for link in list(node.findall(nodes.reference)):
        link.parent.replace(link, nodes.Text(f"{link.astext()} <{link['refuri']}>"))
