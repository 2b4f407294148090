"""Decodes a scenario in either format, reads its title and detects its questions. It must work without the CLI."""

from __future__ import annotations

import json
import re
import unicodedata
from typing import Any

#: A title in quotes, or the rest of its line up to a comment: that begins after a blank, and `Rack #4` has none.
TITLE = re.compile(r'(?im)^[ \t]*title[:\uff1a \t]+(?:("(?:[^"\\]|\\.)*")|(.*?))(?:[ \t]+#(?!\d).*)?[ \t]*$')

#: An `ask` line that is not a comment, or that field in malformed JSON. `asks` is a likely misspelling.
QUESTION = re.compile(r'(?im)^[^\w\n#]*asks?\b|[{,]\s*"asks?"\s*:\s*[\[{]')


def decode(content: bytes) -> str:
    """Decodes UTF-8. The `ValueError` names the first line with invalid bytes."""
    try:
        text = content.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        line = len(error.object[: error.end].splitlines())
        raise ValueError(f"line {line} is not valid UTF-8; save the file as UTF-8") from error

    lines = re.split(r"\r*\n|\r", text)
    for number, line_text in enumerate(lines, 1):
        if "\0" in line_text:
            raise ValueError(f"line {number} has a zero byte, as in UTF-16; save the file as UTF-8")
    return "\n".join(lines)


def parse_json(text: str) -> dict[str, Any] | None:
    """The fields of a JSON scenario; None for the text format and for malformed JSON."""
    try:
        document = json.loads(text.removeprefix("\ufeff"))
    except ValueError:
        return None
    return document if isinstance(document, dict) else None


def with_line_feeds(text: str) -> str:
    """As in the scenario parser, other line breaks count only in a text without line feeds."""
    return text if "\n" in text.strip() else "\n".join(text.splitlines())


def title_of(text: str) -> str:
    """The title of a scenario; empty if it has none."""
    if (document := parse_json(text)) is not None:
        title = document.get("title")
        return title if isinstance(title, str) else ""
    found = TITLE.search(with_line_feeds(text))
    quoted, plain = found.groups() if found else (None, "")
    return json.loads(quoted, strict=False) if quoted else plain


def has_questions(text: str) -> bool:
    """Whether the scenario is a lesson, even an invalid one. The text of a lesson reveals its answers."""
    if (document := parse_json(text)) is not None:
        return any(value for name, value in document.items() if name.lower() in ("ask", "asks"))
    # The parser accepts full-width letters, and ignores invisible characters.
    plain = unicodedata.normalize("NFKC", with_line_feeds(text))
    return bool(QUESTION.search("".join(char for char in plain if unicodedata.category(char) != "Cf")))
