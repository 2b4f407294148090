"""What the directive's options may say: the values that the element takes."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal, InvalidOperation
from difflib import get_close_matches

PARTS = ("stage", "transport", "timeline", "why", "inspect", "log", "sequence")
THEMES = ("auto", "light", "dark")
SPEED_RANGE = "a number from 0.01 to 100, with at most three decimal places"
TEN_DAYS_MS = 10 * 24 * 3600 * 1000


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


ATTRIBUTES: dict[str, Callable[[str], str]] = {
    "seed": _seed,
    "t": lambda value: _number(value, "0", str(TEN_DAYS_MS), "a time in milliseconds, up to 10 days"),
    "autoplay": _flag,
    "speed": lambda value: _number(value, "0.01", "100", SPEED_RANGE),
    "show": _parts,
    "theme": lambda value: one_of("a theme", value, THEMES),
    "lang": lambda value: one_of("a language", value, ("en", "zh")),
    "embed": _flag,
    "notes": lambda value: one_of("a display mode for notes", value, ("wait", "run")),
    "present": _flag,
}
