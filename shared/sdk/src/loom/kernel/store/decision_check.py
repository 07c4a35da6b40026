"""The check of a decision against a JSON Schema. It is pure, and its work is limited, so no schema can stall a store.

It knows the keywords that describe the shape of a value. It ignores all others, such as `pattern`, `format` and remote
references, and takes `oneOf` for `anyOf`. So it never refuses a value that a standard schema allows.
Two keywords are Loom's own: CLASS and ALIASES.
"""

from __future__ import annotations

import json
import operator
from collections.abc import Iterator
from dataclasses import dataclass
from difflib import get_close_matches
from typing import Any

from loom.errors import Invalid

CLASS = "x-class"
"""The name of the class that a worker makes of the value. Plain JSON must not fit two classes of a union."""

ALIASES = "x-aliases"
"""Other names that the members of an object may have, each with its name in `properties`."""

STEPS_MAX = 50_000  # each is a comparison of one value with one part of the schema
DEPTH_MAX = 100
SHOWN_MAX = 200  # characters of a list of alternatives

_TYPES = {
    "null": "null",
    "boolean": "true or false",
    "integer": "a whole number",
    "number": "a number",
    "string": "a text",
    "array": "a list",
    "object": "an object",
}
_TYPE_OF = {type(None): "null", bool: "boolean", str: "string", list: "array", dict: "object"}
_BOUNDS = (
    ("minimum", "number", operator.ge, "must be at least {}"),
    ("maximum", "number", operator.le, "must be at most {}"),
    ("exclusiveMinimum", "number", operator.gt, "must be more than {}"),
    ("exclusiveMaximum", "number", operator.lt, "must be less than {}"),
    ("minLength", "string", operator.ge, "must have at least {} characters"),
    ("maxLength", "string", operator.le, "must have at most {} characters"),
    ("minItems", "array", operator.ge, "must have at least {} items"),
    ("maxItems", "array", operator.le, "must have at most {} items"),
    ("minProperties", "object", operator.ge, "must have at least {} members"),
    ("maxProperties", "object", operator.le, "must have at most {} members"),
)


def why_unfit(schema: Any, value: Any, name: str, note: Any = None) -> str | None:
    """Return why the value, which is called `name`, doesn't fit the schema, or None. Both are parsed JSON.

    A part that the value's `note` shows to be an instance of the wanted class is left to the worker's validation.
    Raises Invalid if the check would take too long.
    """
    return next(_Check(schema).find_faults(schema, value, note, name, 0), None)


def shorten_class(name: str) -> str:
    """Return the name of a class without its module and its type arguments."""
    return name.partition("[")[0].rpartition(":")[2]


@dataclass(slots=True)
class _Check:
    root: Any
    steps: int = 0

    def find_faults(self, schema: Any, value: Any, note: Any, path: str, depth: int) -> Iterator[str]:
        self._count(1, depth)
        if schema is False:
            yield f"{path} isn't allowed"
        if not isinstance(schema, dict) or self._is_instance(note, schema.get(CLASS)):
            return
        if isinstance(value, dict) and (aliases := _read(schema, ALIASES, dict)):
            self._count(len(value), depth)
            given, value = value, {str(aliases.get(name, name)): item for name, item in value.items()}
            if len(value) < len(given):
                yield f"{path} has a member twice, under two of its names"
        self._count(sum(len(_read(schema, keyword, list)) for keyword in ("type", "enum", "required")), depth)
        yield from (f"{path} {rule}" for rule in _find_broken_rules(schema, value))
        for part in (*self._resolve(schema.get("$ref")), *_read(schema, "allOf", list)):
            yield from self.find_faults(part, value, note, path, depth + 1)
        for keyword in ("anyOf", "oneOf"):
            yield from self._find_fault_of_all(_read(schema, keyword, list), value, note, path, depth + 1)
        for part, item, key in _list_items(schema, value):
            place = f"{path}[{key}]" if isinstance(key, int) else f"{path}.{key[:SHOWN_MAX]}"
            if part is False and isinstance(key, str):
                yield f"{place} isn't allowed{self._suggest(key, schema)}"
            yield from self.find_faults(part, item, _read_item_note(note, key), place, depth + 1)

    def _find_fault_of_all(
        self, alternatives: list[Any], value: Any, note: Any, path: str, depth: int
    ) -> Iterator[str]:
        faults: dict[str, None] = {}
        fitting: dict[str, None] = {}  # the names of classes
        for alternative in alternatives:
            if (fault := next(self.find_faults(alternative, value, note, path, depth), None)) is not None:
                faults[fault] = None
            elif name := self._name_rival(alternative, value, note, depth):
                fitting[name] = None
            else:
                return
        if len(fitting) > 1:
            names = " and ".join(fitting)[:SHOWN_MAX]
            yield f"{path} fits {names}: add a member that only one has, or pass an instance to `client.decide`"
        elif faults and not fitting:
            yield ", or ".join(faults)[: SHOWN_MAX * 5]

    def _name_rival(self, schema: Any, value: Any, note: Any, depth: int) -> str:
        """Return the class that a worker would have to guess for the value or its first item, or else no text."""
        self._count(1, depth)
        if not isinstance(schema, dict):
            return ""
        if name := _read(schema, CLASS, str):
            return "" if self._is_instance(note, name) else str(name)
        for part in self._resolve(schema.get("$ref")):
            return self._name_rival(part, value, note, depth + 1)
        for part, item, key in _list_items(schema, value):
            return self._name_rival(part, item, _read_item_note(note, key), depth + 1)
        return ""

    def _is_instance(self, note: Any, name: Any) -> bool:
        classes = _read(note, "class", list)
        self._count(len(classes), 0)
        return any(isinstance(each, str) and shorten_class(each[: SHOWN_MAX * 5]) == name for each in classes)

    def _suggest(self, name: str, schema: dict[str, Any]) -> str:
        members = _read(schema, "properties", dict)
        self._count(len(members), 0)
        nearest = get_close_matches(name[:60], [member[:60] for member in members], 1)
        return f" (did you mean {nearest[0]}?)" if nearest else ""

    def _resolve(self, reference: Any) -> tuple[Any, ...]:
        """Return the part of the schema that a local reference names, or nothing."""
        if not isinstance(reference, str) or reference.partition("/")[0] != "#":
            return ()
        part = self.root
        for name in reference.split("/", DEPTH_MAX)[1:]:
            part = part.get(name.replace("~1", "/").replace("~0", "~")) if isinstance(part, dict) else None
        return (part,)

    def _count(self, steps: int, depth: int) -> None:
        self.steps += steps
        if self.steps > STEPS_MAX or depth > DEPTH_MAX:
            raise Invalid("the decision is too large or too deeply nested to check it: send a simpler one")


def _find_broken_rules(schema: dict[str, Any], value: Any) -> Iterator[str]:
    kind = _TYPE_OF.get(type(value), "number")
    wanted = [name for name in _TYPES if name == schema.get("type") or name in _read(schema, "type", list)]
    if wanted and kind not in wanted and not (kind == "number" and "integer" in wanted and value % 1 == 0):
        yield "must be " + " or ".join(_TYPES[name] for name in wanted)
    choices = [schema["const"]] if "const" in schema else _read(schema, "enum", list)
    if choices and not any(_is_same(choice, value) for choice in choices):
        yield "must be " + " or ".join(json.dumps(choice, ensure_ascii=False) for choice in choices)[:SHOWN_MAX]
    for keyword, bounded, holds, rule in _BOUNDS:
        bound: Any = schema.get(keyword)
        if kind == bounded and type(bound) in (int, float) and not holds(_measure(value), bound):
            yield rule.format(bound)
    required = _read(schema, "required", list) if kind == "object" else ()
    if missing := [name for name in required if isinstance(name, str) and name not in value]:
        yield f"needs the member{'s' * (len(missing) > 1)} {', '.join(missing)[:SHOWN_MAX]}"


def _list_items(schema: dict[str, Any], value: Any) -> Iterator[tuple[Any, Any, int | str]]:
    """Yield the schema, the value and the index or name of each item or member."""
    if isinstance(value, list):
        first = _read(schema, "prefixItems", list)
        for index, item in enumerate(value):
            yield first[index] if index < len(first) else schema.get("items"), item, index
    elif isinstance(value, dict):
        others = None if "patternProperties" in schema else schema.get("additionalProperties")
        for name, item in value.items():
            yield _read(schema, "properties", dict).get(name, others), item, name


def _read_item_note(note: Any, key: int | str) -> Any:
    return _read(note, "each", dict) or _read(note, "items", dict).get(str(key))


def _read(schema: Any, keyword: str, cls: type[Any]) -> Any:
    """Return the keyword's list or dict, which is empty if the schema has none."""
    found = schema.get(keyword) if isinstance(schema, dict) else None
    return found if isinstance(found, cls) else cls()


def _measure(value: Any) -> Any:
    return len(value) if isinstance(value, str | list | dict) else value


def _is_same(one: Any, other: Any) -> bool:
    return bool(one == other) and isinstance(one, bool) == isinstance(other, bool)  # in Python, True equals 1
