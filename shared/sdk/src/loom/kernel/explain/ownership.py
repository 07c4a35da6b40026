"""The owners of an execution by their tokens, with the events that each wrote and its rejected writes."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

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
        refused = tuple(row for row in ownership.refusals if row.token == token)
        record = TokenRecord(
            token=token,
            display=token.display,
            rule="-",
            owner=None,
            at=None,
            first_seq=None,
            last_seq=None,
            events=0,
            refused=refused,
        )
        write = writes.get(token)
        if write is not None:
            record = replace(record, first_seq=write.first_seq, last_seq=write.last_seq, events=write.count)
        if token in grants:
            grant = grants[token]
            record = replace(record, rule=grant.rule, owner=grant.owner, at=grant.at)
        elif write is not None and write.first_seq in first_events:
            # No worker has had this token: a call such as a resume or a terminate has made it.
            first = first_events[write.first_seq]
            record = replace(record, rule=_RULES.get(first.kind, "-"), at=first.recorded_at)
        records.append(record)
    return tuple(records)
