"""The tables of docs/reference/protocol.md, from the tables that the code uses."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import fields

from loom.errors import ERRORS
from loom.kernel.model.events import EventKind
from loom.kernel.model.heads import ENDED, LIVE
from loom.kernel.model.legality import CALL_OF, LEGAL, Writer
from loom.kernel.model.store_limits import Limits
from loom.stores.surfaces import SURFACES
from loom.wire.codec import KEY_HEADER
from loom.wire.paths import SECTIONS, Path
from tools.generate.sections import format_table


def render_sections() -> dict[str, str]:
    """Return each table by the name of its function."""
    return {table.__name__: table() for table in (resources, kinds, legality, errors, surfaces, limits)}


def resources() -> str:
    """Return a heading and a table for each section of the paths."""
    return "\n\n".join(f"### {title}\n\n{_format_paths(paths)}" for title, paths in SECTIONS.items())


def _format_paths(paths: Iterable[Path]) -> str:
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
        for path in paths
    )
    return format_table(
        ("method", "path under `/v1`", "summary", "call", "response", "header", "one of the scopes"), rows
    )


def kinds() -> str:
    """Return a row for every kind of event: whether it answers a park, and which call writes it."""
    rows = ((f"`{kind}`", "yes" if kind.answering else "", _written_by(kind)) for kind in EventKind)
    return format_table(("kind", "answers a park", "written by"), rows)


def legality() -> str:
    """Return a row for every kind of event: in which statuses each writer may append it."""
    rows = (
        (f"`{kind}`" if kind else "any other kind", *(_statuses(cell.get(writer, frozenset())) for writer in Writer))
        for kind, cell in LEGAL.items()
    )
    return format_table(("kind", *(writer.value for writer in Writer)), rows)


def errors() -> str:
    """Return a row for every error: its status, code, title, and whether to retry."""
    ordered = sorted(ERRORS.values(), key=lambda cls: (cls.status, cls.code))
    rows = ((str(cls.status), f"`{cls.code}`", "yes" if cls.retryable else "", cls.title) for cls in ordered)
    return format_table(("status", "code", "retryable", "meaning"), rows)


def surfaces() -> str:
    """Return a row for every kind of write that a credential guards."""
    return format_table(("surface", "call"), ((each.name, f"`{each.call}`") for each in SURFACES))


def limits() -> str:
    """Return a row for every limit: its setting and default."""
    rows = ((f"`LOOM_LIMITS_{limit.name.upper()}`", f"{limit.default:,}") for limit in fields(Limits))
    return format_table(("setting", "default"), rows)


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
