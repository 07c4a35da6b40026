"""The owners of an execution by their tokens, with the events that each wrote and its rejected writes."""

from __future__ import annotations

from collections.abc import Mapping

from loom.ids import Sequence
from loom.kernel.calls import Ownership, TokenRecord
from loom.kernel.model.events import Event
from loom.kernel.model.events import EventKind as K

_RULES: Mapping[str, str] = {
    K.EXECUTION_STARTED: "start",
    K.EXECUTION_RESUMED: "resume",
    K.CHILD_OUTCOME: "resume",
    K.MESSAGE_CONSUMED: "send",
    K.EXECUTION_CANCELLED: "terminate",
    K.EXECUTION_FAILED: "fail",
}


def list_token_records(ownership: Ownership, first_events: Mapping[Sequence, Event]) -> tuple[TokenRecord, ...]:
    """Return a record for every token that was granted, wrote an event, or was rejected, in the order of the tokens.

    `first_events`: the first event of each token without a grant row, by sequence. Its kind shows which call made it.
    """
    grants = {grant.token: grant for grant in ownership.grants}
    writes = {write.token: write for write in ownership.writes}
    tokens = sorted({*grants, *writes, *(refusal.token for refusal in ownership.refusals)})
    records = []
    for token in tokens:
        grant, write = grants.get(token), writes.get(token)
        first = first_events.get(write.first_seq) if write else None
        records.append(
            TokenRecord(
                token=token,
                display=token.display,
                rule=grant.rule if grant else _RULES.get(first.kind, "-") if first else "-",
                owner=grant.owner if grant else None,
                at=grant.at if grant else first.recorded_at if first else None,
                first_seq=write.first_seq if write else None,
                last_seq=write.last_seq if write else None,
                events=write.count if write else 0,
                refused=tuple(row for row in ownership.refusals if row.token == token),
            )
        )
    return tuple(records)
