"""The check of a workflow's arguments against the schema that its worker has published.

It only finds what a worker is certain to refuse: a wrong number or name of arguments, a missing member, and an object
or a list in the wrong place. It also finds a misspelt member, whose default a worker would silently use.
Pydantic accepts `"17"` for a number, so types aren't checked. A schema may be any JSON.
No pattern is evaluated, and only references into its own `$defs` are followed.
"""

from __future__ import annotations

from collections.abc import Iterator
from difflib import get_close_matches
from itertools import islice
from typing import Any

POSITIONAL = "x-positional"  # the names of the arguments that a list has, in their order
POSITIONAL_ONLY = "x-positional-only"  # the names of those that an object can't have
REST = "x-rest"  # the schema of further arguments in a list
UNCHECKED = "x-unchecked"  # a validator may accept other values here
OTHER_NAME = "x-other-name"  # of a member with an alias

FAULTS_MAX = 10
VISITS_MAX = 10_000  # of values, in one check; unions within unions would otherwise take exponential time
DEPTH_MAX = 32
SIMILAR = 0.8  # from this ratio on, an unknown member counts as a misspelling

_KINDS = {"object": "an object", "array": "a list"}
_SINGLE = "a single value"


def list_faults(schema: Any, args: list[Any], kwargs: dict[str, Any], *, is_typed: bool = False) -> list[str]:
    """Return up to FAULTS_MAX faults of arguments by position, or else by name.

    `is_typed`: they are words of a command, which a parameter for a text gets as they were typed.
    """
    if not isinstance(schema, dict):
        return []
    check = _Check(_read(schema, "$defs", dict), is_typed)
    faults = check.by_name(schema, kwargs) if kwargs else check.by_position(schema, args)
    return list(islice(faults, FAULTS_MAX))


def format_parameters(schema: Any) -> str:
    """Return the names of the parameters, with those that have a default in brackets: `cart, [days]`."""
    schema = schema if isinstance(schema, dict) else {}
    positional, required = _read_names(schema, POSITIONAL), _read_names(schema, "required")
    names = dict.fromkeys([*positional, *_read(schema, "properties", dict)])
    shown = [name if name in required else f"[{name}]" for name in names]
    is_open = REST in schema or schema.get("additionalProperties") is not False
    return ", ".join([*shown, "..."] if is_open else shown)


class _Check:
    """One check. Its methods yield faults, and never quote a value."""

    def __init__(self, definitions: dict[str, Any], is_typed: bool) -> None:
        self._definitions = definitions
        self._is_typed = is_typed
        self._visits = 0

    def by_position(self, schema: dict[str, Any], args: list[Any]) -> Iterator[str]:
        names, parameters = _read_names(schema, POSITIONAL), _read(schema, "properties", dict)
        if len(args) > len(names) and REST not in schema and POSITIONAL in schema:
            yield f"it takes at most {len(names)} in a list, not {len(args)}"
        for name in _read_names(schema, "required"):
            if name not in names[: len(args)]:
                yield f"{name} is missing" + ("" if name in names else ", and can only be passed in an object")
        for name, value in zip(names, args, strict=False):
            yield from self._check_argument(parameters.get(name), value, name)
        for place in range(len(names), min(len(args), VISITS_MAX)):
            yield from self._check_argument(schema.get(REST), args[place], f"argument {place + 1}")

    def by_name(self, schema: dict[str, Any], kwargs: dict[str, Any]) -> Iterator[str]:
        only, others = _read_names(schema, POSITIONAL_ONLY), schema.get("additionalProperties")
        parameters = {name: part for name, part in _read(schema, "properties", dict).items() if name not in only}
        for name in _read_names(schema, "required"):
            if name in only or name not in kwargs:
                yield f"{name} can only be passed in a list" if name in only else f"{name} is missing"
        for name, value in kwargs.items():
            if name in parameters or others is not False:
                yield from self._check_argument(parameters.get(name, others), value, name[:60])
            else:
                nearest = get_close_matches(name[:60], parameters, 1)
                yield f"{name[:60]!a} is unknown" + (f" (did you mean {nearest[0]}?)" if nearest else "")

    def _check_argument(self, schema: Any, value: Any, name: str) -> Iterator[str]:
        if not self._is_typed or self._has_faults(schema, "", name, 0):
            yield from self._check(schema, value, name, 0)

    def _has_faults(self, schema: Any, value: Any, place: str, depth: int) -> bool:
        return any(self._check(schema, value, place, depth))

    def _check(self, schema: Any, value: Any, place: str, depth: int) -> Iterator[str]:
        self._visits += 1
        if not isinstance(schema, dict) or schema.get(UNCHECKED) or self._visits > VISITS_MAX or depth > DEPTH_MAX:
            return
        match schema:
            case {"prefixItems": _}:
                return  # a named tuple may be an object, too
            case {"$ref": str(reference)}:
                yield from self._check(
                    self._definitions.get(reference.removeprefix("#/$defs/")), value, place, depth + 1
                )
            case {"anyOf": [_, *_] as members} | {"oneOf": [_, *_] as members}:
                yield from self._check_union(members, value, place, depth + 1)
            case {"type": str(kind)} if (wanted := _KINDS.get(kind, _SINGLE)) != _kind_of(value):
                yield f"{place} should be {wanted}, not {_kind_of(value)}"
            case _ if isinstance(value, dict):
                yield from self._check_object(schema, value, place, depth + 1)
            case _ if isinstance(value, list):
                for index, item in enumerate(value[: max(0, VISITS_MAX - self._visits)]):
                    yield from self._check(schema.get("items"), item, f"{place}[{index}]", depth + 1)

    def _check_union(self, members: list[Any], value: Any, place: str, depth: int) -> Iterator[str]:
        """If no member fits, yield the faults of the first one that has the value's kind."""
        found: list[list[str]] = []
        for member in members:
            if not (faults := list(islice(self._check(member, value, place, depth), FAULTS_MAX))):
                return
            found.append(faults)
        yield from min(found, key=lambda faults: faults[0].startswith(f"{place} should be"))

    def _check_object(self, schema: dict[str, Any], value: dict[str, Any], place: str, depth: int) -> Iterator[str]:
        members = _read(schema, "properties", dict)
        for name in _read_names(schema, "required"):
            if name not in value and _read(members.get(name), OTHER_NAME, str) not in value:
                yield f"{place}.{name} is missing"
        if members and not schema.get("additionalProperties"):
            yield from self._find_misspelt(members, value, place)
        others = None if members else schema.get("additionalProperties")
        for name, item in islice(value.items(), max(0, VISITS_MAX - self._visits)):
            shown = name if name in members else "*"  # the keys of a dict are the user's data
            yield from self._check(members.get(name, others), item, f"{place}.{shown}", depth)

    def _find_misspelt(self, members: dict[str, Any], value: dict[str, Any], place: str) -> Iterator[str]:
        spellings = [{name, _read(part, OTHER_NAME, str) or name} for name, part in members.items()]
        known = set[str]().union(*spellings)
        for name in islice((name for name in value if name not in known), FAULTS_MAX):
            absent = [each[:60] for names in spellings if names.isdisjoint(value) for each in sorted(names)]
            self._visits += len(absent)
            if self._visits <= VISITS_MAX and (nearest := get_close_matches(name[:60], absent, 1, SIMILAR)):
                yield f"{place} has the unknown member {name[:60]!a} (did you mean {nearest[0]}?)"


def _kind_of(value: Any) -> str:
    return "an object" if isinstance(value, dict) else "a list" if isinstance(value, list) else _SINGLE


def _read(schema: Any, keyword: str, kind: type[Any]) -> Any:
    """Return the keyword's value, or an empty one if it isn't of this kind."""
    found = schema.get(keyword) if isinstance(schema, dict) else None
    return found if isinstance(found, kind) else kind()


def _read_names(schema: dict[str, Any], keyword: str) -> list[str]:
    return [name for name in _read(schema, keyword, list) if isinstance(name, str)]
