"""The search for a shorter story that breaks the same law, and its form as Python code."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import fields, is_dataclass, replace
from typing import Any

from tools.drills.simulation.stories import Story


def shrink(story: Story, fails: Callable[[Story], bool]) -> Story:
    """Make one simplification after another, for as long as the story still fails."""
    tried, position = {story}, 0
    while True:
        candidates = list(_simplify(story))
        in_turn = [*enumerate(candidates)][position:] + [*enumerate(candidates)][:position]
        for position, candidate in in_turn:  # noqa: B007 (the next round goes on from here)
            if candidate not in tried and (tried.add(candidate) or fails(candidate)):
                story = candidate
                break
        else:
            return story


def _simplify(value: Any) -> Iterator[Any]:
    """Yield values that are one step simpler, the boldest first."""
    if isinstance(value, tuple):
        for index in reversed(range(len(value))):
            yield value[:index] + value[index + 1 :]
        for index, member in enumerate(value):
            if _is_block(member):
                yield value[:index] + member.body + value[index + 1 :]
            yield from ((*value[:index], simpler, *value[index + 1 :]) for simpler in _simplify(member))
    elif is_dataclass(value):
        for field in fields(value):
            now = getattr(value, field.name)
            simpler = _simplify(now) if isinstance(now, tuple) else _approach(now, field.default)
            yield from (replace(value, **{field.name: each}) for each in simpler)


def _is_block(value: Any) -> bool:
    return hasattr(value, "body") and not hasattr(value, "after")


def _approach(value: Any, default: Any) -> Iterator[Any]:
    if value != default:
        yield default
    if type(value) is int and type(default) is int and 1 < value - default < 10:
        yield value - 1


def format_story(story: Story) -> str:
    """Return the story as Python code, with one line for each action and without defaults."""
    actions = "".join(f"    {_format(action)},\n" for action in story.actions)
    return f"Story((\n{actions}){''.join(f', {member}' for member in _list_members(story)[bool(actions) :])})"


def _format(value: Any) -> str:
    if isinstance(value, tuple):
        return f"({', '.join(map(_format, value))}{',' * (len(value) == 1)})"
    return f"{type(value).__name__}({', '.join(_list_members(value))})" if is_dataclass(value) else repr(value)


def _list_members(value: Any) -> list[str]:
    chosen = {
        field.name: getattr(value, field.name) for field in fields(value) if getattr(value, field.name) != field.default
    }
    body = [_format(chosen.pop("body"))] if "body" in chosen else []
    return body + [f"{name}={_format(member)}" for name, member in chosen.items()]
