"""The fields of a form, made from a JSON Schema. A schema may be any JSON, and its unknown parts are typed as JSON."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import Any, Literal
from urllib.parse import quote
from uuid import UUID

from loom.kernel.model.raw_json import NULL, RawJson
from loom.kernel.store.argument_check import UNCHECKED

FIELDS_MAX = 200  # further objects are typed as JSON, because models within models multiply
DEPTH_MAX = 8  # of objects and references

FORMATS: Mapping[str, tuple[type[Any], str]] = {
    "date": (date, "a date, such as 2030-01-31"),
    "date-time": (datetime, "a date and time, such as 2030-01-31T09:00:00Z"),
    "time": (time, "a time, such as 09:00:00"),
    "duration": (timedelta, "a duration, such as PT1H30M"),
    "decimal": (Decimal, "a number, such as 12.50"),
    "uuid": (UUID, "a UUID"),
}
"""The formats of texts that a worker converts, with their types and descriptions."""

Kind = Literal["text", "line", "integer", "number", "choice", "json", "object"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Field:
    """A control, or with the kind `object` a group of `members`. `name` is its name in the form.

    `schema` has its bounds. It is empty if a validator of the workflow may accept more than the schema says.
    """

    name: str
    label: str
    kind: Kind
    hint: str = ""
    is_required: bool = False
    is_nullable: bool = False
    choices: tuple[RawJson, ...] = ()
    members: Mapping[str, Field] = field(default_factory=dict)
    schema: Mapping[str, Any] = field(default_factory=dict)

    def walk(self) -> Iterator[Field]:
        """Yield this field and all below it."""
        yield self
        for member in self.members.values():
            yield from member.walk()


def make_field(name: str, label: str, schema: Any) -> Field:
    """Return the required field for a value of this schema."""
    definitions = _read(schema, "$defs", dict)
    blank = Field(name=name, label=label, kind="json", is_required=True)
    return _Maker(definitions, _drop_unchecked(definitions)).make(blank, schema)


@dataclass(slots=True)
class _Maker:
    definitions: dict[str, Any]
    checked: dict[str, Any]  # the same without their unchecked parts
    count: int = 0

    def make(self, blank: Field, schema: Any, within: tuple[str, ...] = (), *, is_checked: bool = True) -> Field:
        """Fill in the JSON field `blank`. `within` has the references above it, and an empty text for each object."""
        self.count += 1
        if not isinstance(schema, dict) or len(within) > DEPTH_MAX:
            return blank
        blank = replace(blank, hint=blank.hint or _read(schema, "description", str))
        is_checked = is_checked and not schema.get(UNCHECKED)
        match schema:
            case {"$ref": str(reference)} if reference not in within:
                target = self.definitions.get(reference.removeprefix("#/$defs/"))
                return self.make(blank, target, (*within, reference), is_checked=is_checked)
            case {"anyOf": [only, {"type": "null"}] | [{"type": "null"}, only]}:
                return self.make(replace(blank, is_nullable=True), only, (*within, ""), is_checked=is_checked)
            case {"anyOf": [{"type": "number"}, {"type": "string"}, *rest]} if rest in _NULLS:
                blank, schema = replace(blank, is_nullable=bool(rest)), _DECIMAL
            case {"type": "object", "properties": dict(members)} if self.count + len(members) <= FIELDS_MAX:
                made = {
                    key: self.make(_make_member(blank, key, schema), part, (*within, ""), is_checked=is_checked)
                    for key, part in members.items()
                }
                return replace(blank, kind="object", members=made)
            case {"type": "array", "items": items} if not blank.hint:
                blank = replace(blank, hint=self._describe_list(items))
        single = _make_single(blank, schema)
        return replace(single, schema=self._complete(single, schema) if is_checked else {})

    def _complete(self, single: Field, schema: dict[str, Any]) -> dict[str, Any]:
        """Return the schema against which the field's value can be checked by itself."""
        return {**_drop_unchecked(schema), "$defs": self.checked} if single.kind == "json" else schema

    def _describe_list(self, items: Any) -> str:
        """Name the members of its objects, because the form shows them nowhere else."""
        target = self.definitions.get(_read(items, "$ref", str).removeprefix("#/$defs/"), items)
        required = _read(target, "required", list)
        names = [name + " (optional)" * (name not in required) for name in _read(target, "properties", dict)]
        return f"A list of objects with the members {', '.join(names[:FIELDS_MAX])}." if names else ""


def _drop_unchecked(schema: Any) -> Any:
    """Return the schema without the parts where a validator may accept more."""
    if isinstance(schema, dict):
        return {} if schema.get(UNCHECKED) else {key: _drop_unchecked(part) for key, part in schema.items()}
    return [_drop_unchecked(part) for part in schema] if isinstance(schema, list) else schema


_DECIMAL = {"type": "string", "format": "decimal"}  # only a text keeps it exact
_NULLS: tuple[list[Any], ...] = ([], [{"type": "null"}])


def _make_member(parent: Field, key: str, schema: dict[str, Any]) -> Field:
    name = f"{parent.name}/{quote(key, safe='', errors='replace')}"
    return Field(name=name, label=key, kind="json", is_required=key in _read(schema, "required", list))


def _make_single(blank: Field, schema: dict[str, Any]) -> Field:
    match schema:
        case {"const": value}:
            return _make_choice(blank, [value])
        case {"enum": [_, *_] as values}:
            return _make_choice(blank, values)
        case {"type": "boolean"}:
            return _make_choice(blank, [True, False])
        case {"type": "string", "format": str(format)} if format in FORMATS:
            return replace(blank, kind="line", hint=blank.hint or f"Type {FORMATS[format][1]}.")
        case {"type": "string"}:
            return replace(blank, kind="text")
        case {"type": "integer" | "number" as kind}:
            return replace(blank, kind=kind)
        case {"type": "array"}:
            return replace(blank, hint=blank.hint or "A list, in square brackets.")
    return blank


def _make_choice(blank: Field, values: list[Any]) -> Field:
    try:
        choices = (*map(RawJson.of, values), *[NULL] * blank.is_nullable)
    except ValueError:  # a number is too large for a float
        return blank
    return replace(blank, kind="choice", choices=tuple(dict.fromkeys(choices)))


def _read(schema: Any, keyword: str, kind: type[Any]) -> Any:
    found = schema.get(keyword) if isinstance(schema, dict) else None
    return found if isinstance(found, kind) else kind()
