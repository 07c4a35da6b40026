"""The members in which a default, such as `Options(dry_run=True)`, differs from the defaults of its class.

A value with only some members would reset the others, so forms ask for them. The only value that is published is None.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

from pydantic import AliasChoices, BaseModel
from pydantic.fields import FieldInfo

DEPTH_MAX = 8  # a default may contain itself


def outline_default(value: object, depth: int = DEPTH_MAX) -> Any:
    """Return None for None, a dict of the members that differ for a model or dataclass, and otherwise True."""
    if value is None:
        return None
    if not depth or not is_record(value):
        return True
    differing = ((names, member) for names, member, field in _list_members(value) if not _is_default(member, field))
    return {name: outline_default(member, depth - 1) for names, member in differing for name in names}


def is_record(value: object) -> bool:
    """Return whether the value's class has defaults for its members."""
    return isinstance(value, BaseModel) or (dataclasses.is_dataclass(value) and not isinstance(value, type))


def _list_members(value: Any) -> Iterator[tuple[list[str], object, Any]]:
    """Yield the names, value and field of each member, but not of those that a model's class has filled in."""
    fields: Mapping[str, Any] = getattr(type(value), "__pydantic_fields__", None) or (
        {} if isinstance(value, BaseModel) else {each.name: each for each in dataclasses.fields(value) if each.init}
    )
    for name, field in fields.items():
        if not isinstance(value, BaseModel) or name in value.model_fields_set:
            yield [name, *_list_aliases(field)], getattr(value, name, None), field


def _list_aliases(field: object) -> list[str]:
    alias = field.validation_alias if isinstance(field, FieldInfo) else None
    return [each for each in (alias.choices if isinstance(alias, AliasChoices) else [alias]) if isinstance(each, str)]


def _is_default(member: object, field: Any) -> bool:
    """Return whether the member equals its field's default.

    Only call a factory that is a class, because a function may have effects.
    """
    with suppress(Exception):  # users' types run their own code here
        default = field.default_factory() if isinstance(field.default_factory, type) else field.default
        return type(member) is type(default) and bool(member == default)
    return False
