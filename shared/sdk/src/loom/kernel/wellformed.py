"""Validation of calls before a store reads any row: the form of ids, names, durations and numbers."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import fields, is_dataclass
from functools import cache
from typing import Any

from loom.errors import Invalid
from loom.ids import Credential
from loom.kernel import calls as c
from loom.kernel.events import NewEvent
from loom.kernel.forms import NEW_ID, has_lone_surrogate, number_form, text_form
from loom.kernel.kinds import REPLY_KINDS, EventKind
from loom.kernel.limits import Limits
from loom.kernel.raw_json import RawJson

_KINDS_WITH = {
    "message_id": (EventKind.MESSAGE_CONSUMED, *REPLY_KINDS),
    "child_key": (EventKind.CHILD_OUTCOME,),
    "wait": (EventKind.MESSAGE_CONSUMED, EventKind.CHILD_OUTCOME),
}
"""Fields of a new event that only these kinds have."""


_Fault = tuple[str, str]
"""The path to a malformed value, such as `.events[0].kind`, and what the value must be."""
_Check = Callable[[Any, Any, Limits], _Fault | None]
"""Checks a value. It also gets the dataclass that holds the value."""


def check_wellformed(call: Any, limits: Limits) -> None:
    """Raise Invalid if a field is malformed. The error says which one, and what it must be."""
    if fault := _make_check(call.__class__)(call, None, limits):
        path = fault[0].removeprefix(".")
        raise Invalid(f"{path}: {fault[1]}", member=path)


@cache
def _make_check(cls: type[Any]) -> _Check:
    """Return the check of all fields of a dataclass."""
    unchecked = ("incarnation", "token") if cls is Credential else ()  # the guard checks them
    checks = [(field.name, _Checks(cls, field.name)) for field in fields(cls) if field.name not in unchecked]

    def check_fields(instance: Any, owner: Any, limits: Limits) -> _Fault | None:
        for name, by_class in checks:
            value = getattr(instance, name)
            if value is not None and (fault := by_class[type(value)](value, instance, limits)):
                return f".{name}{fault[0]}", fault[1]
        return None

    return check_fields


class _Checks(dict[type[Any], _Check]):
    """The checks of one field, by the class of its value. Each is chosen once, which takes longer than running it."""

    def __init__(self, cls: type[Any], name: str) -> None:
        self._cls = cls
        self._name = name
        self._form = text_form(cls, name)
        self._is_valid = self._form.compile().match

    def __missing__(self, kind: type[Any]) -> _Check:
        return self.setdefault(kind, self._choose(kind))

    def _choose(self, kind: type[Any]) -> _Check:
        if issubclass(kind, RawJson):
            return _check_json
        if issubclass(kind, tuple):
            return self._check_items
        if issubclass(kind, str):
            return self._choose_for_text()
        if issubclass(kind, int) and kind is not bool:
            return self._check_number
        return _make_check(kind) if is_dataclass(kind) else lambda value, owner, limits: None

    def _choose_for_text(self) -> _Check:
        if self._cls is NewEvent and self._name in _KINDS_WITH:
            return self._check_text_of_kind
        if self._cls in (c.Send, c.Claim) and self._name == "execution_id":
            return self._check_id
        return self._check_text

    def _check_items(self, items: tuple[Any, ...], owner: Any, limits: Limits) -> _Fault | None:
        for number, item in enumerate(items):
            if fault := self[type(item)](item, owner, limits):
                return f"[{number}]{fault[0]}", fault[1]
        return None

    def _check_text(self, text: str, owner: Any, limits: Limits) -> _Fault | None:
        return None if self._is_valid(text) else ("", self._form.rule)

    def _check_text_of_kind(self, text: str, event: NewEvent, limits: Limits) -> _Fault | None:
        kinds = _KINDS_WITH[self._name]
        return (
            self._check_text(text, event, limits) if event.kind in kinds else ("", f"is only for {' or '.join(kinds)}")
        )

    def _check_id(self, id: str, call: c.Send | c.Claim, limits: Limits) -> _Fault | None:
        """A message or claim that may start the execution needs an id that a new execution can have."""
        form = self._form if call.start is None else NEW_ID
        return ("", reason) if (reason := form.why_not(id)) else None

    def _check_number(self, number: int, owner: Any, limits: Limits) -> _Fault | None:
        return ("", reason) if (reason := number_form(self._cls, self._name, limits).why_not(number)) else None


def _check_json(text: RawJson, owner: Any, limits: Limits) -> _Fault | None:
    return ("", "must be JSON with all lone surrogates escaped") if has_lone_surrogate(text) else None
