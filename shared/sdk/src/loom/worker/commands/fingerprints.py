"""Fingerprints of a command's arguments, by which a replay notices that they differ. The log has no arguments."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from typing import Any

from loom.client.values.plain import TOO_DEEP, convert_at, dump_record, dump_sorted, make_plain
from loom.client.values.records import list_excluded, read_fields
from loom.errors import UnsupportedValue

HINT_CHARS = 8  # of the digest of each argument, which only serves to name the one that differs

FieldNames = Mapping[str, list[str]]
"""The fields of each model or dataclass, by the name of the class."""


class Fingerprint:
    """The arguments of one command, by index or name. Raises UnsupportedValue if one has no JSON.

    The log gets `digest` and `details`. These list the fields of each class, so a replay ignores fields that are new.
    """

    def __init__(self, arguments: Mapping[str, Any]) -> None:
        self._fields: dict[str, list[str]] = {}
        try:
            outlines = {name: convert_at(name, make_plain, value, self._outline) for name, value in arguments.items()}
        except RecursionError:
            raise UnsupportedValue(TOO_DEEP) from None
        self._digests = {name: _digest(outline) for name, outline in outlines.items()}
        self._outlines = outlines if self._fields else None
        self.digest = _digest(self._digests)

    @property
    def details(self) -> dict[str, Any]:
        """The digest of each argument if there are several, and the fields of their classes."""
        hints = {name: digest[:HINT_CHARS] for name, digest in self._digests.items()} if len(self._digests) > 1 else {}
        return {name: value for name, value in (("digests", hints), ("fields", self._fields)) if value}

    def list_differences(self, digest: str, details: Mapping[str, Any]) -> list[str] | None:
        """Return the arguments that differ from those in the log, or None if none does. The list may be empty."""
        digests = self._digests
        if digest != self.digest and self._outlines is not None:
            fields = details.get("fields", {})
            digests = {name: _digest(_restrict(outline, fields)) for name, outline in self._outlines.items()}
        self._outlines = None
        if digest == self.digest or digest == _digest(digests):
            return None
        hints = details.get("digests")
        if hints is None:
            return list(digests) if len(digests) == 1 else []
        return [name for name in hints | digests if hints.get(name) != digests.get(name, "")[:HINT_CHARS]]

    def _outline(self, record: Any) -> _Record:
        excluded = list_excluded(record)
        outline = _Record(type(record).__qualname__)
        for name, value in read_fields(record).items():
            if name not in excluded:
                outline[name] = convert_at(name, self._outline_field, record, name, value)
        known = self._fields.setdefault(outline.name, [])
        known += [name for name in outline if name not in known]
        return outline

    def _outline_field(self, record: Any, name: str, value: Any) -> Any:
        try:
            return make_plain(value, self._outline)
        except UnsupportedValue:  # it may have a serializer
            return dump_record(record, include={name})


class _Record(dict[str, Any]):
    """The JSON of the fields of a model or dataclass."""

    def __init__(self, name: str) -> None:
        self.name = name


def _restrict(outline: Any, fields: FieldNames) -> Any:
    """Return the outline without the fields that the log doesn't know of."""
    if isinstance(outline, list):
        return [_restrict(item, fields) for item in outline]
    if not isinstance(outline, dict):
        return outline
    known = fields.get(outline.name, outline) if isinstance(outline, _Record) else outline
    return {name: _restrict(item, fields) for name, item in outline.items() if name in known}


def _digest(outline: Any) -> str:
    return hashlib.sha256(dump_sorted(outline).encode()).hexdigest()[:32]
