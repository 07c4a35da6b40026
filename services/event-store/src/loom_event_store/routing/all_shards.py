"""Calls that concern all shards."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import replace
from typing import Any

from loom.errors import Contended, Invalid, LoomError, StoreUnavailable
from loom.kernel import calls as c
from loom.kernel.store.validation import check_wellformed
from loom_event_store.placements import Placements
from loom_event_store.routing.merges import MERGES, PAGED, Answers
from loom_servicekit.api.schemas import LIMITS

ROWS = 10**15  # a cursor is the number of its shard times this, plus that shard's own cursor

AskShard = Callable[[str, Any], Awaitable[Any]]
"""Makes a call on the shard with this name, and on no other."""


async def ask_all(call: Any, placements: Placements, ask: AskShard) -> Any:
    """Return the response for the whole installation.

    Raises StoreUnavailable with the names of the shards that are down, unless the call is `partial`. A write may then
    have reached the others, and can be repeated.
    """
    check_wellformed(call, LIMITS)
    shards = sorted(placements.urls)
    if isinstance(call, PAGED):
        return await _read_page(call, shards, ask)
    outcomes = dict(zip(shards, await asyncio.gather(*(_try(ask, shard, call) for shard in shards)), strict=True))
    errors = {shard: outcome for shard, outcome in outcomes.items() if isinstance(outcome, LoomError)}
    _raise_unless_accepted(call, errors, is_own=placements.own in errors)
    merged = MERGES[type(call)](
        Answers({shard: outcomes[shard] for shard in shards if shard not in errors}, placements)
    )
    return replace(merged, missing_shards=tuple(errors)) if errors else merged


async def _read_page(call: Any, shards: list[str], ask: AskShard) -> Any:
    """Return the next page that has something. So a first page without findings means that no shard has any."""
    first, row = divmod(int(call.cursor or 0), ROWS)
    if first >= len(shards):
        raise Invalid("cursor: must be the cursor of an earlier response")
    errors: dict[str, LoomError] = {}
    page: Any = c.AuditFindings(items=())  # if all are down; an audit is never partial
    for number, shard in enumerate(shards[first:], first):
        found = await _try(ask, shard, replace(call, cursor=str(row) if row and number == first else None))
        if isinstance(found, LoomError):
            errors[shard] = found
            _raise_unless_accepted(call, errors)
            continue
        page = found
        if page.cursor is not None or page != c.AuditFindings(items=()):
            cursor = number * ROWS + (ROWS if page.cursor is None else int(page.cursor or 0))
            page = replace(page, cursor=str(cursor) if cursor < len(shards) * ROWS else None)
            break
    return replace(page, missing_shards=tuple(errors)) if errors else page


async def _try(ask: AskShard, shard: str, call: Any) -> Any:
    try:
        return await ask(shard, call)
    except LoomError as error:
        return error


def _raise_unless_accepted(call: Any, errors: dict[str, LoomError], *, is_own: bool = False) -> None:
    for shard, error in errors.items():
        if not isinstance(error, Contended):
            raise type(error)(f"on the shard {shard}: {error.detail}", **error.extensions)
    if errors and (is_own or not getattr(call, "partial", False)):
        reasons = "; ".join(f"{shard}: {error.detail}" for shard, error in errors.items())
        other_way = ", or accept a partial list" if hasattr(call, "partial") and not is_own else ""
        raise StoreUnavailable(
            f"the call needs all shards, but not all respond ({reasons}): repeat it later{other_way}",
            missing_shards=list(errors),
        )
