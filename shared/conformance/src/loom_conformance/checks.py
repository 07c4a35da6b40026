"""Checks that cases use. A failed check raises `Broken`."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Iterable
from typing import Any, TypeVar

from loom.errors import LoomError
from loom.kernel.model.payloads import OfCaller

Result = TypeVar("Result")


class Broken(Exception):
    """A promise of the contract is broken."""


def drop_caller(payload: dict[str, Any]) -> dict[str, Any]:
    """Return the payload of a start or a message without the members that depend on the tester's key."""
    return {name: value for name, value in payload.items() if name not in OfCaller.__annotations__}


def check(condition: object, promise: str) -> None:
    """Check that `condition` is true. `promise` says what must be true."""
    if not condition:
        raise Broken(f"not true: {promise}")


def check_equal(got: Any, wanted: Any, of: str = "the result") -> None:
    """Check that `got` equals `wanted`. `of` names the value in the message."""
    if got != wanted:
        raise Broken(f"{of}: expected {_short(wanted)}, got {_short(got)}")


async def check_refused(error: type[LoomError] | tuple[type[LoomError], ...], call: Awaitable[Any]) -> LoomError:
    """Check that `call` is refused with exactly this error class, or one of these. Returns the error."""
    wanted = error if isinstance(error, tuple) else (error,)
    result = await attempt(call)
    if not isinstance(result, LoomError) or type(result) not in wanted:
        names = " or ".join(cls.code for cls in wanted)
        got = result.code if isinstance(result, LoomError) else "accepted"
        raise Broken(f"expected {names}, got {got}: {_short(result)}")
    return result


async def attempt(call: Awaitable[Result]) -> Result | LoomError:
    """Return the result of `call`, or the LoomError that it raised."""
    try:
        return await call
    except LoomError as error:
        return error


async def run_concurrently(calls: Iterable[Awaitable[Result]]) -> list[Result | LoomError]:
    """Run calls concurrently. Returns the result or the LoomError of each, in their order."""
    return list(await asyncio.gather(*map(attempt, calls)))


def _short(value: Any) -> str:
    text = repr(value)
    return text if len(text) <= 400 else f"{text[:400]}…"
