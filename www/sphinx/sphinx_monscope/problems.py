"""Bad directives fail the build: all of them are named first, each with its file and line."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sphinx.errors import SphinxError

if TYPE_CHECKING:
    from sphinx.application import Sphinx
    from sphinx.environment import BuildEnvironment


class DirectiveError(SphinxError):
    category = "monscope"


def remember(env: BuildEnvironment, place: str) -> None:
    """There is a directive that can't be used; what is wrong with it has been said already."""
    env.__dict__["monscope_problems"] = getattr(env, "monscope_problems", frozenset()) | {place}


def merge(_app: Sphinx, env: BuildEnvironment, _documents: list[str], other: BuildEnvironment) -> None:
    """Documents may be read by several processes; one that starts late knows what others found."""
    for place in getattr(other, "monscope_problems", ()):
        remember(env, place)


def fail(_app: Sphinx, env: BuildEnvironment) -> None:
    """Before anything is written or kept, so that the next build reads these documents again."""
    bad = len(env.__dict__.pop("monscope_problems", ()))
    if bad:
        raise DirectiveError(f"{bad} invalid {'directive' if bad == 1 else 'directives'}: see the errors above")


def setup(app: Sphinx) -> None:
    app.connect("env-merge-info", merge)
    app.connect("env-updated", fail)
