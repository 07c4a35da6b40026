"""Commands as PowerShell reads them. Its quotes differ from those of other shells."""

from __future__ import annotations

import re
from collections.abc import Iterable

_PLAIN = re.compile(r"--?[\w-]*|[\w./\\][\w./\\:=+-]*", re.ASCII)
"""Words that need no quotes. PowerShell would split an option at a dot, and gives `@` and `,` meanings of its own."""

SINGLE_QUOTE = re.compile("['‘’‚‛]")  # typographic quotes also end a text
SPECIAL_IN_DOUBLE_QUOTES = '"$`“”„'


def join(words: Iterable[str]) -> str:
    """Return the command that runs the first word with the others as its arguments."""
    line = " ".join(word if _PLAIN.fullmatch(word) else format_text(word) for word in words)
    # Without the operator, a quoted program would only be a text.
    return f"& {line}" if line.startswith(("'", '"')) else line


def format_text(text: str) -> str:
    """Return a quoted text. Control characters become escapes, because nobody can copy them."""
    if text.isprintable():
        return "'" + SINGLE_QUOTE.sub(r"\g<0>\g<0>", text) + "'"
    return '"' + "".join(map(_escape, text)) + '"'


def _escape(char: str) -> str:
    if not char.isprintable():
        return f"`u{{{ord(char):x}}}"
    return f"`{char}" if char in SPECIAL_IN_DOUBLE_QUOTES else char
