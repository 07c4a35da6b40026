"""The wait functions of logs without the rule `gathers_one_by_one`."""

from __future__ import annotations

import asyncio
from typing import Any

from loom.worker.event_loop import groups
from loom.worker.event_loop.waiting import Members


async def gather(members: Members, policy: groups.Policy, on_error: groups.OnError) -> Any:
    """Wait until enough members have finished. Cancel the others."""
    arrivals: list[tuple[int, Any]] = []
    pending = dict(enumerate(members))
    try:
        while not groups.is_met(policy, on_error, arrivals, len(members)):
            await asyncio.wait(pending.values(), return_when=asyncio.FIRST_COMPLETED)
            came = [position for position, member in pending.items() if member.done()]
            arrivals += [(position, _read_outcome(pending.pop(position))) for position in came]
    finally:
        for member in pending.values():
            member.cancel()
    return groups.result_of(policy, on_error, arrivals)


def _read_outcome(member: asyncio.Future[Any]) -> Any:
    return asyncio.CancelledError() if member.cancelled() else member.exception() or member.result()


async def wait(members: Members, sleep: asyncio.Future[None] | None, return_when: str) -> tuple[Members, Members]:
    """Wait until `return_when` is fulfilled or `sleep` ends. Return the done and the pending members, both in order."""
    try:
        while not _is_enough(members, return_when) and not (sleep and sleep.done()):
            pending = [member for member in members if not member.done()]
            await asyncio.wait([*pending, *([sleep] if sleep else [])], return_when=asyncio.FIRST_COMPLETED)
    finally:
        if sleep:
            sleep.cancel()
    return [member for member in members if member.done()], [member for member in members if not member.done()]


def _is_enough(members: Members, return_when: str) -> bool:
    done = [member for member in members if member.done()]
    if len(done) == len(members):
        return True
    failed = any(not member.cancelled() and member.exception() is not None for member in done)
    return bool(done) and (
        return_when == asyncio.FIRST_COMPLETED or (return_when == asyncio.FIRST_EXCEPTION and failed)
    )
