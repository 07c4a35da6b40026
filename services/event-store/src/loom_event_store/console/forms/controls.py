"""The controls of a form, with what was typed into them and what is wrong with it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from htpy import Node, div, fieldset, input, label, legend, option, p, select, span, textarea

from loom.kernel.model.raw_json import RawJson
from loom_event_store.console.forms.fields import Field

_KINDS = {"integer": "whole number", "number": "number", "json": "JSON"}
_WHOLE = "If you fill in any of these, the empty ones get the defaults of their class, not those of this value."


@dataclass(frozen=True, slots=True)
class Controls:
    """Shows fields. `typed` and `faults` have texts by the names of fields."""

    typed: Mapping[str, str]
    faults: Mapping[str, str]

    def show(self, field: Field) -> Node:
        """Return the field's control with its label, or for an object those of its members."""
        if field.kind == "object":
            members = [self.show(member) for member in field.members.values()]
            hint = [p(".hint")[text] for text in (field.hint, _explain_empty(field)) if text]
            return members and fieldset[legend[field.label, _show_kind(field)], hint, members]
        remarks = {"hint": field.hint, "fault": self.faults.get(field.name)}
        shown = {f"{kind}-{field.name}": (kind, text) for kind, text in remarks.items() if text}
        return div(".field")[
            div[label(for_=field.name)[field.label], _show_kind(field)],
            self._show_control(field, " ".join(shown)),
            [p(class_=kind, id=id)[text] for id, (kind, text) in shown.items()],
        ]

    def _show_control(self, field: Field, described_by: str) -> Node:
        text = self.typed.get(field.name, "")
        common: dict[str, Any] = {
            "id": field.name,
            "name": field.name,
            "aria-required": field.is_required and not field.is_nullable and "true",
            "aria-invalid": field.name in self.faults and "true",
            "aria-describedby": described_by or None,
            "autofocus": field.name == next(iter(self.faults), None),
        }
        if field.kind == "choice":
            options = [option(value=each, selected=each == text)[_show_choice(each)] for each in field.choices]
            return select(common)[option(value="")["Choose…" if field.is_required else "Default"], options]
        common["placeholder"] = _show_default(field)
        if field.kind in ("text", "json"):  # browsers drop a line break right after the tag
            rows = min(12, text.count("\n") + 1)
            return textarea(common, class_=field.kind, rows=rows, spellcheck="false")["\n", text]
        return input(common, value=text, spellcheck="false")


def _explain_empty(field: Field) -> str:
    """Say what becomes of the empty members of an optional object."""
    if withheld := ", ".join(_list_withheld(field)):
        return f"If you fill in any of these, also fill in {withheld}. Only the code has the default values."
    return "" if field.is_required or any(member.is_preset for member in field.members.values()) else _WHOLE


def _list_withheld(field: Field) -> Iterator[str]:
    for member in field.members.values():
        if member.is_withheld:
            yield from _list_withheld(member) if member.kind == "object" else [member.label]


def _show_kind(field: Field) -> Node:
    is_optional = field.is_nullable or not field.is_required
    words = ", ".join(filter(None, (_KINDS.get(field.kind), "optional" if is_optional else "")))
    return words and (" ", span(".kind")[words])


def _show_choice(choice: RawJson) -> str:
    value = choice.parse()
    return value if isinstance(value, str) and value else choice


def _show_default(field: Field) -> str | None:
    """Only the schemas of decisions have defaults. Those of workflows leave them out, because they may be secrets."""
    default = (field.preset and field.preset.parse()) if field.is_preset else field.schema.get("default")
    return str(default) if isinstance(default, str | int | float) else None
