"""Approvals as a client sees them."""

from __future__ import annotations

import secrets
from collections.abc import AsyncIterator, Iterable
from dataclasses import dataclass, replace
from typing import Any, Self

from loom.client.values.converter import Converter, Packed
from loom.client.values.plain import escape_look_alikes
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.approvals import Approval
from loom.stores.event_store import EventStore, iterate_pages


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenApproval:
    """An approval that waits for a decision: `await client.decide(approval.execution_id, approval.key, True)`.

    `show` and `schema` are plain JSON values. `by`, `groups` and `not_by` are as in `ctx.approval`. `problem` says why
    the workflow refused an earlier decision. Times are milliseconds since 1970.
    """

    execution_id: str
    workflow: str
    key: str
    show: Any
    schema: dict[str, Any]
    by: tuple[str, ...]
    groups: tuple[str, ...] = ()
    not_by: tuple[str, ...] = ()
    problem: str | None
    requested_at: Instant
    expires_at: Instant | None

    @classmethod
    def of(cls, approval: Approval) -> Self:
        """Return the store's approval with its JSON parsed."""
        members = {name: getattr(approval, name) for name in cls.__dataclass_fields__}
        parsed = {name: each.parse() for name, each in members.items() if name in ("show", "schema", "decision")}
        return cls(**members | parsed)


@dataclass(frozen=True, slots=True, kw_only=True)
class DecidedApproval(OpenApproval):
    """The result of `Client.decide`: an approval with the accepted `decision`, as a plain JSON value."""

    decision: Any
    decided_by: str | None
    closed_at: Instant


async def list_approvals(store: EventStore, call: c.ListApprovals) -> AsyncIterator[Approval]:
    """Yield the approvals of all pages, oldest first."""
    async for page in iterate_pages(store.ask, call):
        for approval in page.items:
            yield approval


def build_decision(decision: Any, groups: Iterable[str], **members: Any) -> c.Decide:
    """Return the call with these further members. Raises UnsupportedValue."""
    packed, listed = pack_decision(decision), (groups,) if isinstance(groups, str) else tuple(groups)
    return c.Decide(**members, decision=packed.json, types=packed.types, groups=listed, batch_id=secrets.token_hex(16))


def pack_decision(decision: Any) -> Packed:
    """Return the JSON and the note of a decision. Neither goes through a codec. Raises UnsupportedValue."""
    packed = Converter(has_codec=False).pack(decision, "the decision (which never goes through a codec)")
    return replace(packed, json=escape_look_alikes(packed.json))
