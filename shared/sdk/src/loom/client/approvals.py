"""Approvals as a client sees them."""

from __future__ import annotations

from collections.abc import AsyncIterator
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from loom.client.payloads.plain import dump_record, encode_plain, make_plain, refusing_cycles
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.approvals import Approval
from loom.kernel.raw_json import RawJson
from loom.stores.event_store import EventStore


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenApproval:
    """An approval that waits for a decision: `await client.decide(approval.execution_id, approval.key, True)`.

    `show` and `schema` are plain JSON values. `by` is empty if everybody may decide. `problem` says why the workflow
    refused an earlier decision. Times are milliseconds since 1970.
    """

    execution_id: str
    workflow: str
    key: str
    show: Any
    schema: dict[str, Any]
    by: tuple[str, ...]
    problem: str | None
    requested_at: Instant
    expires_at: Instant | None

    @classmethod
    def of(cls, approval: Approval) -> OpenApproval:
        """Return the store's approval with its JSON parsed."""
        members = {name: getattr(approval, name) for name in cls.__dataclass_fields__}
        return cls(**members | {"show": approval.show.parse(), "schema": approval.schema.parse()})


async def list_approvals(store: EventStore, call: c.ListApprovals) -> AsyncIterator[Approval]:
    """Yield the approvals of all pages, oldest first."""
    while True:
        page = await store.ask(call)
        for approval in page.items:
            yield approval
        if page.cursor is None:
            return
        call = replace(call, cursor=page.cursor)


def encode_decision(decision: Any) -> RawJson:
    """Return the JSON of a decision. Fields of models have their aliases, as in the approval's schema."""
    with refusing_cycles():
        return encode_plain(make_plain(decision, partial(dump_record, by_alias=True)))
