"""The generated sections of a page. Each lies between the lines `<!-- generated: NAME -->` and `<!-- end -->`."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path

_SECTION = re.compile(r"(<!-- generated: ([\w-]+) -->\n).*?(<!-- end -->)", re.DOTALL)


def read_section(name: str, page: Path) -> str:
    """Return the text of the section with this name. Raises ValueError if the page has none."""
    for part in _SECTION.finditer(page.read_text("utf-8")):
        if part[2] == name:
            return part[0].removeprefix(part[1]).removesuffix(part[3]).strip()
    raise ValueError(f"{page.name} has no place for a text: add <!-- generated: {name} -->")


def write_sections(texts: Mapping[str, str], page: Path) -> None:
    """Write the result of `replace_sections` to the page."""
    page.write_text(replace_sections(texts, page), "utf-8")


def replace_sections(texts: Mapping[str, str], page: Path) -> str:
    """Return the page with new texts in the sections of these names. Other sections stay as they are.

    Raises ValueError if the page lacks one of the sections, because its text would be lost unnoticed.
    """
    text = page.read_text("utf-8")
    if missing := texts.keys() - {part[2] for part in _SECTION.finditer(text)}:
        raise ValueError(f"{page.name} has no place for a text: add <!-- generated: {min(missing)} -->")
    return _SECTION.sub(lambda part: f"{part[1]}\n{texts[part[2]]}\n\n{part[3]}" if part[2] in texts else part[0], text)


def format_table(heads: Sequence[str], rows: Iterable[Iterable[str]]) -> str:
    """Return a table without padding, so that a changed cell changes only its own line."""
    lines = ["| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |" for row in (heads, *rows)]
    return "\n".join([lines[0], "|---" * len(heads) + "|", *lines[1:]])
