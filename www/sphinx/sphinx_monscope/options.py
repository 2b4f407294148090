"""Validates the values of options and roles, and reports what is invalid."""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from contextlib import suppress
from decimal import Decimal, InvalidOperation
from difflib import get_close_matches
from typing import TYPE_CHECKING

from sphinx.errors import SphinxError
from sphinx.util import logging

from . import files

if TYPE_CHECKING:
    from docutils.nodes import Node
    from sphinx.application import Sphinx
    from sphinx.environment import BuildEnvironment

logger = logging.getLogger(__name__)

PARTS = ("stage", "transport", "timeline", "why", "inspect", "log", "sequence", "code")
PHASES = ("detect", "probe", "propose", "vote", "wait", "victory", "recover", "commit")
THEMES = ("auto", "light", "dark")
SPEED_RANGE = "a number from 0.01 to 100, with at most three decimal places"
TEN_DAYS_MS = 10 * 24 * 3600 * 1000
UNIT_MS = {"s": Decimal(1000), "ms": Decimal(1), "us": Decimal("0.001")}


def one_of(kind: str, value: str, known: tuple[str, ...]) -> str:
    """The value, if it is known; else the nearest one is offered."""
    if value in known:
        return value
    near = get_close_matches(value, known, 1)
    hint = f"did you mean `{near[0]}`?" if near else f"expected one of: {', '.join(known)}"
    raise ValueError(f"`{value}` is not {kind}; {hint}")


def _number(value: str, low: str, high: str, what: str) -> str:
    try:
        number = Decimal(value)
        if Decimal(low) <= number <= Decimal(high) and number == round(number, 3):
            return value
    except InvalidOperation:
        pass
    raise ValueError(f"expected {what}, found `{value}`")


def _seed(value: str) -> str:
    if value.isascii() and value.isdigit() and int(value) < 2**64:
        return value
    raise ValueError(f"expected a whole number, found `{value}`")


def _flag(value: str) -> str:
    if value in ("", "1", "true", "0", "false"):
        return value
    raise ValueError(f"expected no value, `true` or `false`, found `{value}`")


def _parts(value: str) -> str:
    return ",".join(one_of("a part of the page", part.strip(), PARTS) for part in value.split(","))


def milliseconds(time: str) -> Decimal | None:
    """The CLI parses all but the plainest spellings, so the result is None for them if it is not installed."""
    if found := re.fullmatch(r"([0-9]+(?:\.[0-9]+)?)(s|ms|us)", time):
        if (number := Decimal(found[1]) * UNIT_MS[found[2]]) <= TEN_DAYS_MS:
            return number
    elif _has_unit(time):
        with suppress(files.CommandError):
            output = files.run("monscope", ["run", "-", f"--until={time}"], "monitors 1\nmon a starts down")
            return Decimal(str(json.loads(output.splitlines()[-1])["at_ms"])) if output else None
    raise ValueError(f"expected a time such as `10s` or `350ms`, up to 10 days, found `{time}`")


def _time(value: str) -> str:
    milliseconds(value)
    return value


def _has_unit(time: str) -> bool:
    return time[:1].isdigit() and time[-1].isalpha()


def _start_time(value: str) -> str:
    if _has_unit(value):
        return _time(value)
    return _number(value, "0", str(TEN_DAYS_MS), "a time in milliseconds, up to 10 days")


def _clauses(value: str) -> list[str]:
    return [" ".join(clause.split()) for clause in re.split("[;\uff1b]", value) if clause.strip()]


def _actions(value: str) -> str:
    actions = _clauses(value)
    if not actions:
        raise ValueError("expected actions such as `kill a; restart a`")
    return "; ".join(actions)


def _setting(value: str) -> str:
    # Only `monscope check` knows the settings and their values.
    if not re.fullmatch(r"\s*\w+\s*=.+", value, re.DOTALL):
        raise ValueError(f"expected a setting, `=` and its value, such as `monitors=5`, found `{value}`")
    return " ".join(value.split())


def _monitor(value: str) -> str:
    if len(value.split()) != 1:
        raise ValueError(f"expected the name of one monitor, found `{value}`")
    return value.removeprefix("mon.")


def _play_target(value: str) -> str:
    if value[:1].isdigit():
        return _time(value)
    # Only `monscope check` knows the functions of an edition.
    if re.fullmatch(r"\S+ on \S+", value):
        return value
    return one_of("a phase or `FUNCTION on MON`", value, PHASES)


ATTRIBUTES: dict[str, Callable[[str], str]] = {
    "seed": _seed,
    "t": _start_time,
    "autoplay": _flag,
    "speed": lambda value: _number(value, "0.01", "100", SPEED_RANGE),
    "show": _parts,
    "theme": lambda value: one_of("a theme", value, THEMES),
    "lang": lambda value: one_of("a language", value, ("en", "zh")),
    "embed": _flag,
    "notes": lambda value: one_of("a display mode for notes", value, ("wait", "run")),
    "present": _flag,
}

FIGURE_ATTRIBUTES: dict[str, Callable[[str], str]] = {
    **{name: ATTRIBUTES[name] for name in ("seed", "autoplay", "theme", "lang")},
    "from": _time,
    "to": _time,
    "loop": _flag,
    "steps": _flag,
    "view": lambda value: one_of("a view", value, ("cluster", "sequence", "code")),
    "mon": _monitor,
    "function": str,
    "actions": _actions,
    "vary": _setting,
    "page": str,
}

LINK_ATTRIBUTES: dict[str, Callable[[str], str]] = {
    "data-do": _actions,
    "data-play": _play_target,
    "data-mon": _monitor,
}


def link_attributes(attribute: str, value: str) -> dict[str, str]:
    """Reads a role's value. That of a step can have the clauses ``reset``, ``set``, ``play`` and ``expect``."""
    if attribute == "data-mon":
        return {attribute: LINK_ATTRIBUTES[attribute](value)}
    attributes: dict[str, str] = {}
    actions: list[str] = []
    for index, clause in enumerate(_clauses(value)):
        keyword, _, argument = clause.partition(" ")
        is_reset = clause.lower() == "reset"
        is_set = keyword.lower() == "set"
        if keyword.lower() == "expect":
            attributes["data-expect"] = f"{attributes.get('data-expect', '')}; {argument}".strip("; ")
        elif "data-expect" in attributes or ((is_reset or is_set) and index > 0):
            raise ValueError("put `reset` first (or `set`) and `expect` last, as in `reset; kill a; expect leader b`")
        elif is_reset:
            attributes["data-reset"] = ""
        elif is_set:
            attributes["data-set"] = _setting(argument)
        elif keyword.lower() == "play" and attribute == "data-do":
            if "data-play" in attributes:
                raise ValueError("a link can have only one `play` clause")
            attributes["data-play"] = _play_target(argument)
        else:
            actions.append(clause)
    if actions or not {"data-reset", "data-set"} & attributes.keys():
        attributes[attribute] = LINK_ATTRIBUTES[attribute]("; ".join(actions))
    return attributes


def warn(env: BuildEnvironment, kind: str, message: object, location: str | Node) -> None:
    """Warns about the document that is being read."""
    # Otherwise, the next build would skip the unchanged document, and pass with -W.
    env.note_reread()
    log_warning(kind, message, location)


def log_warning(kind: str, message: object, location: str | Node) -> None:
    """Logs a warning that ``suppress_warnings`` knows as ``monscope.KIND``."""
    logger.warning("monscope: %s", message, location=location, type="monscope", subtype=kind)


class DirectiveError(SphinxError):
    """Fails the build, after every unusable directive has been reported."""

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
