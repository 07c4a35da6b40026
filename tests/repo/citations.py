"""Citations such as `H24`, `law 1` or `loop rule 4`: where they occur, and where they are defined."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator, Mapping, Set

from tests.repo.tree import list_files, read_texts

TABLES = ("docs/internals/invariants.md", "docs/internals/traps.md")
LISTS = {
    "law": "shared/sdk/src/loom/kernel/__init__.py",
    "loop rule": "shared/sdk/src/loom/worker/__init__.py",
    "kafka rule": "shared/servicekit/src/loom_servicekit/bus/kafka/__init__.py",
}
"""Modules whose docstring is a numbered list, by the words that cite them."""

CITING = (".py", ".sql", ".md", ".toml", ".yaml", ".mk", "Makefile", "Dockerfile")
EXAMPLES = ("tests/repo/", "tools/generate/invariants.py")
"""Paths whose citations are only examples."""

_LETTER = re.compile(r"\b([HI])(\d+)\b(?:\.\.[HI](\d+)\b)?")
_WORDS = re.compile(r"\b(law|loop\s+rule|kafka\s+rule|ADR)s?\s+(\d+(?:(?:,|\s+and)\s+\d+)*)", re.IGNORECASE)

Texts = Mapping[str, str]
"""Texts by path."""


def read_definitions(texts: Texts) -> dict[str, str]:
    """Return the file that defines each citation."""
    defined = {name: path for path in TABLES for name in re.findall(r"^\| ([HI]\d+) \|", texts[path], re.MULTILINE)}
    for words, path in LISTS.items():
        listed = ast.get_docstring(ast.parse(texts[path])) or ""
        defined |= {f"{words} {number}": path for number in re.findall(r"^(\d+)\. ", listed, re.MULTILINE)}
    records = (re.match(r"docs/adr/0*(\d+)-", path) for path in list_files())
    return defined | {f"adr {record[1]}": record.string for record in records if record}


def list_citations(text: str) -> Iterator[tuple[int, str]]:
    """Yield the line and name of each citation: two for `laws 1 and 2`, nine for `I1..I9`."""
    for match in _LETTER.finditer(text):
        letter, first, last = match.groups()
        for number in range(int(first), int(last or first) + 1):
            yield _line(match), f"{letter}{number}"
    for match in _WORDS.finditer(text):
        words = " ".join(match[1].lower().split())
        for number in re.findall(r"\d+", match[2]):
            yield _line(match), f"{words} {number}"


def list_dangling(texts: Texts, defined: Set[str]) -> list[str]:
    """Return file, line and name of each citation without a definition."""
    return [
        f"{path}:{line}: {citation}"
        for path, text in texts.items()
        for line, citation in list_citations(text)
        if citation not in defined
    ]


def read_citing() -> dict[str, str]:
    """Return the text of every file that may cite, by path."""
    return {path: text for path, text in read_texts(*CITING) if not path.startswith(EXAMPLES)}


def _line(match: re.Match[str]) -> int:
    return match.string.count("\n", 0, match.start()) + 1
