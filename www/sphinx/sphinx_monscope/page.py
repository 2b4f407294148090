"""The URLs of the page's files, and how the element, or what stands for it, is written."""

from __future__ import annotations

import shutil
from collections import Counter
from typing import TYPE_CHECKING, Any
from urllib.parse import quote, urlencode

from docutils import nodes
from sphinx.transforms.post_transforms.images import ImageConverter

from . import files
from .options import log_warning

if TYPE_CHECKING:
    from sphinx.application import Sphinx
    from sphinx.config import Config

#: Shown in place of the element if its script does not run.
NEEDS_SCRIPT = {
    "en": "The interactive version needs JavaScript, and monscope's scripts have not loaded.",
    "zh": "交互版本需要 JavaScript。monscope 的脚本尚未加载。",
}

NEEDS_PICTURE = "this figure has no picture; install the `monscope` CLI, or set :image:"
NEEDS_CONVERTER = (
    "LaTeX cannot include this figure's SVG picture; install `rsvg-convert` (librsvg), "
    "or set :image: to a PDF or PNG file"
)


class monscope(nodes.General, nodes.Element):  # noqa: N801 (docutils calls visitors by this name)
    """A cluster. ``attributes`` are the element's, ``scenario`` is its text, the children are for those without it;
    with ``has_poster`` the picture among them is seen until the cluster is there. ``image`` is the author's picture,
    ``still`` is the packaged one, and ``text`` is the scenario, even a built-in one, if known. With
    ``is_lesson``, the scenario has questions, and readers must not see its text."""


class mon_figure(monscope):  # noqa: N801
    """A figure. ``key`` identifies it in the whole project."""


class mon_link(nodes.inline):  # noqa: N801
    """A link that controls the figure with the same ``key``. Without an ``href``, it is written as plain text."""


def static_path(config: Config) -> str:
    """Where the files go below ``_static``."""
    return f"monscope/{files.version(config)}/"


def assets_address(config: Config) -> str:
    """The URL of the folder, as ``add_js_file`` takes it."""
    return folder(config.monscope_url) if config.monscope_url else static_path(config)


def public_address(config: Config) -> str:
    """Of the folder, for readers of books; empty when nobody said where it is."""
    if not files.has_element(config, "mon-scope"):
        return ""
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


def image_tag(writer: Any, image: nodes.image) -> str:
    url, alt = writer.attval(image_url(writer.builder, image)), writer.attval(image["alt"])
    return f'<img src="{url}" alt="{alt}" width="100%" loading="lazy">'


def scenario_tag(writer: Any, node: nodes.Element, is_hidden: bool) -> str:
    return f"<pre{' hidden' if is_hidden else ''}>{writer.encode(node['scenario'])}</pre>"


def fallback(writer: Any, image: nodes.image | None) -> str:
    """What the element shows until it is defined. It never reads a ``<figure>`` as scenario text."""
    picture = "" if image is None else image_tag(writer, image)
    caption = NEEDS_SCRIPT.get(writer.config.language[:2], NEEDS_SCRIPT["en"])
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
        writer.body.append(scenario_tag(writer, node, is_hidden=node["is_lesson"]))
        node.children = [child for child in node.children if not isinstance(child, nodes.literal_block)]
    writer.body.append(f"{fallback(writer, image)}</mon-scope>\n<noscript>\n")


def leave_html(writer: Any, _node: nodes.Element) -> None:
    if is_page(writer.builder):
        writer.body.append("</noscript>\n")


def visit_figure(writer: Any, node: mon_figure) -> None:
    if not is_page(writer.builder):
        return
    writer.body.append(writer.starttag(node, "mon-figure", "", **node["attributes"]))
    picture = "".join(image_tag(writer, image) for image in node.findall(nodes.image))
    if node["scenario"]:
        writer.body.append(scenario_tag(writer, node, is_hidden=bool(picture) or node["is_lesson"]))
    writer.body.append(f"{picture}</mon-figure>\n")
    if node["is_lesson"]:
        writer.body.append("<noscript>\n")
        for notice in node.findall(nodes.paragraph):
            notice.walkabout(writer)
        writer.body.append("</noscript>\n")
    raise nodes.SkipNode


def visit_link(writer: Any, node: mon_link) -> None:
    if "href" in node:
        writer.body.append(writer.starttag(node, "a", "", href=node["href"], **node["attributes"]))


def leave_link(writer: Any, node: mon_link) -> None:
    if "href" in node:
        writer.body.append("</a>")


def visit_book(_writer: Any, _node: nodes.Element) -> None:
    """Before and after what the node contains, which is written like everything else."""


def visit_text(_writer: Any, node: nodes.Element) -> None:
    """Plain text has no links, and man pages hide where they lead: the address is said."""
    for link in list(node.findall(nodes.reference)):
        text, url = link.astext(), link["refuri"]
        link.parent.replace(link, nodes.Text(f"<{url}>" if text == url else f"{text} <{url}>"))


class FigureConverter(ImageConverter):
    """Converts the pictures of figures for LaTeX, unless one of the project's own converters already has."""

    default_priority = ImageConverter.default_priority + 1
    conversion_rules = [("image/svg+xml", "application/pdf")]  # noqa: RUF012 (declared by Sphinx)

    def match(self, node: nodes.image) -> bool:
        return isinstance(node.parent, mon_figure) and self.is_available() and super().match(node)

    def is_available(self) -> bool:
        return bool(shutil.which("rsvg-convert"))

    def convert(self, _from: Any, _to: Any) -> bool:
        try:
            files.run("rsvg-convert", ["--format=pdf", "--output", str(_to), str(_from)])
        except files.CommandError as error:
            log_warning("image", f"`rsvg-convert` failed for {_from}: {error}", self.document)
            return False
        return True


def prepare_output(app: Sphinx, doctree: nodes.document, _name: str) -> None:
    if is_page(app.builder):
        address_links(doctree)
    for node in list(doctree.findall(monscope)):
        had_picture = node.next_node(nodes.image) is not None
        choose_picture(app.builder, node)
        if node["is_lesson"] and not is_page(app.builder):
            # The XML builders write every attribute.
            node["scenario"] = node["text"] = ""
        if is_page(app.builder) or not isinstance(node, mon_figure):
            continue
        if app.builder.format in ("html", "latex"):
            if node.next_node(nodes.image):
                node.children = [child for child in node.children if not isinstance(child, nodes.literal_block)]
            else:
                log_warning("image", NEEDS_CONVERTER if had_picture else NEEDS_PICTURE, node)
        # No element carries the IDs here. LaTeX itself writes the labels that precede the directive.
        written = {target.get("refid") for target in doctree.findall(nodes.target) if app.builder.format == "latex"}
        anchor = nodes.target(ids=[name for name in node["ids"] if name not in written])
        # After a bare label, LaTeX would put the picture on the last line of the preceding paragraph.
        node.insert(0, nodes.paragraph("", "", anchor) if app.builder.format == "latex" else anchor)


def choose_picture(builder: Any, node: monscope) -> None:
    """Keeps only the first picture that the output can show. LaTeX, for example, cannot show SVG."""
    if node["image"] and not isinstance(node, mon_figure):
        return
    shows_svg = "image/svg+xml" in builder.supported_image_types
    # The pattern for a built-in scenario also matches its text, and a PDF, which Texinfo cannot show either.
    unusable = (".svg", ".txt", ".pdf") if builder.format == "texinfo" and not node["image"] else (".svg", ".txt")
    is_chosen = False
    for image in list(node.findall(nodes.image)):
        needs_svg = all(path.endswith(unusable) for path in image["candidates"].values())
        if is_chosen or (needs_svg and not shows_svg):
            node.remove(image)
        else:
            is_chosen = True


def address_links(doctree: nodes.document) -> None:
    """Gives each figure an ID that is unique on the page, which in singlehtml holds many documents."""
    figures = {figure["key"]: figure for figure in doctree.findall(mon_figure)}
    if not figures:
        return
    uses = Counter(name for node in doctree.findall(nodes.Element) for name in node["ids"])
    for key, figure in figures.items():
        if not figure["ids"] or uses[figure["ids"][0]] > 1:
            figure["ids"].insert(0, key)
    for link in doctree.findall(mon_link):
        # A table of contents copies headings into links, and links cannot be nested.
        if link.get("key") in figures and not isinstance(link.parent, nodes.reference):
            link["href"] = "#" + figures[link["key"]]["ids"][0]
