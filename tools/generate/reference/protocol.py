"""The tables of docs/protocol.md, generated from the tables that the code uses. `make openapi` updates the document."""

from __future__ import annotations

import re
import sys
from collections.abc import Callable, Iterable
from dataclasses import fields
from pathlib import Path

from loom.errors import ERRORS
from loom.kernel.model.events import EventKind
from loom.kernel.model.heads import ENDED, LIVE
from loom.kernel.model.legality import CALL_OF, LEGAL, Writer
from loom.kernel.model.store_limits import Limits
from loom.stores.surfaces import SURFACES
from loom.wire.codec import KEY_HEADER
from loom.wire.paths import PATHS

_SECTION = re.compile(r"(<!-- generated: (\w+) -->\n).*?(<!-- end -->)", re.DOTALL)


def update_tables(text: str) -> str:
    """Return the document with its generated sections replaced."""
    return _SECTION.sub(lambda section: f"{section[1]}\n{TABLES[section[2]]()}\n\n{section[3]}", text)


def resources() -> str:
    """Return a row for every call: its method, path, classes and scopes."""
    rows = (
        (
            f"`{path.method}`",
            f"`{path.template.removeprefix('/v1')}`",
            f"{path.summary}{' (long poll)' if path.long_poll else ''}",
            f"`{path.call.__name__}`",
            f"{path.status} `{path.answer.__name__}`",
            KEY_HEADER if path.has_key else "",
            str(path.scope).replace(",", ", "),
        )
        for path in PATHS
    )
    return _table(("method", "path under `/v1`", "summary", "call", "response", "header", "one of the scopes"), rows)


def kinds() -> str:
    """Return a row for every kind of event: whether it answers a park, and which call writes it."""
    rows = ((f"`{kind}`", "yes" if kind.answering else "", _written_by(kind)) for kind in EventKind)
    return _table(("kind", "answers a park", "written by"), rows)


def legality() -> str:
    """Return a row for every kind of event: in which statuses each writer may append it."""
    rows = (
        (f"`{kind}`" if kind else "any other kind", *(_statuses(cell.get(writer, frozenset())) for writer in Writer))
        for kind, cell in LEGAL.items()
    )
    return _table(("kind", *(writer.value for writer in Writer)), rows)


def errors() -> str:
    """Return a row for every error: its status, code, title, and whether to retry."""
    ordered = sorted(ERRORS.values(), key=lambda cls: (cls.status, cls.code))
    rows = ((str(cls.status), f"`{cls.code}`", "yes" if cls.retryable else "", cls.title) for cls in ordered)
    return _table(("status", "code", "retryable", "meaning"), rows)


def surfaces() -> str:
    """Return a row for every kind of write that a credential guards."""
    return _table(("surface", "call"), ((each.name, f"`{each.call}`") for each in SURFACES))


def limits() -> str:
    """Return a row for every limit: its setting and default."""
    rows = ((f"`LOOM_LIMITS_{limit.name.upper()}`", f"{limit.default:,}") for limit in fields(Limits))
    return _table(("setting", "default"), rows)


TABLES: dict[str, Callable[[], str]] = {
    table.__name__: table for table in (resources, kinds, legality, errors, surfaces, limits)
}


def _written_by(kind: EventKind) -> str:
    if kind in CALL_OF:
        return f"`{CALL_OF[kind]}`"
    others = {Writer.STORE: "the store, within another call", Writer.OPERATOR: "an operator's call"}
    return "; ".join(["`append`", *(text for writer, text in others.items() if writer in LEGAL[kind])])


def _statuses(statuses: Iterable[str]) -> str:
    legal = frozenset(statuses)
    if legal == LIVE | ENDED:
        return "always"
    if legal == LIVE:
        return "not terminal"
    return "terminal" if legal == ENDED else ", ".join(sorted(legal))


def _table(head: tuple[str, ...], rows: Iterable[tuple[str, ...]]) -> str:
    lines = [head, ("---",) * len(head), *rows]
    return "\n".join("| " + " | ".join(line) + " |" for line in lines)


if __name__ == "__main__":
    document = Path(sys.argv[1])
    document.write_text(update_tables(document.read_text("utf-8")), "utf-8")
