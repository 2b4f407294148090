"""The picture of a scenario of one's own: a film that the program ``monscope`` draws, where it is installed."""

from __future__ import annotations

import os
import shutil
import subprocess
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING, Any

from docutils import nodes
from sphinx.util import logging

if TYPE_CHECKING:
    from sphinx.application import Sphinx
    from sphinx.environment import BuildEnvironment

logger = logging.getLogger(__name__)

#: Of a film, as a document names it.
SUFFIX = ".monscope.svg"


def draw(env: BuildEnvironment, scenario: str, theme: str, location: Any) -> str | None:
    """The film as this document names it; None without the program, or where it can't draw."""
    program = shutil.which("monscope")
    if not program:
        return None
    command = [program, "picture", "-", "--moving", "--notes", "--theme", theme]
    try:
        done = subprocess.run(command, input=scenario.encode(), capture_output=True, timeout=60, check=True)
    except subprocess.CalledProcessError as error:
        logger.warning("monscope: %s", error.stderr.decode(errors="replace").strip(), location=location)
        return None
    except (OSError, subprocess.TimeoutExpired) as error:
        logger.warning("monscope: %s", error, location=location)
        return None
    film = Path(env.doctreedir) / (sha256(done.stdout).hexdigest()[:16] + SUFFIX)
    film.write_bytes(done.stdout)
    here = Path(env.doc2path(env.docname)).parent
    return os.path.relpath(film, here).replace(os.sep, "/")


def leave_out(app: Sphinx, doctree: nodes.document, _name: str) -> None:
    """Drops monscope's own pictures if they exist only as SVG and the output cannot show that, as in LaTeX."""
    if "image/svg+xml" in app.builder.supported_image_types:
        return
    for image in list(doctree.findall(nodes.image)):
        # The pattern for a built-in scenario also matches its text.
        is_svg_only = all(path.endswith((".svg", ".txt")) for path in image["candidates"].values())
        if image.parent.get("is_drawn") and is_svg_only:
            image.parent.remove(image)
