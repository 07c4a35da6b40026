"""Caches for the facts about a piece of code, which the watcher needs again at each step."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache, wraps
from types import CodeType
from typing import Any, TypeVar, TypeVarTuple

Ts = TypeVarTuple("Ts")
R = TypeVar("R")

CODES_MAX = 4096


def cache_by_code(read: Callable[[CodeType, *Ts], R]) -> Callable[[CodeType, *Ts], R]:
    """Cache a function by the identity of its first argument, and by the values of the others.

    `lru_cache` would hash all instructions in each call, so each step of a long workflow function would be slower.
    It would also confuse equal code in two files.
    """

    @wraps(read)
    def read_once(code: CodeType, *args: *Ts) -> R:
        facts = _open_facts(id(code))
        if (read, args) not in facts:
            # The entry keeps the code alive. Otherwise other code could get its id, and its facts.
            facts[read, args] = read(code, *args), code
        found: R = facts[read, args][0]
        return found

    return read_once


@lru_cache(maxsize=CODES_MAX)
def _open_facts(code_id: int) -> dict[object, tuple[Any, CodeType]]:
    return {}
