"""The messages that earlier links of a chain have consumed, so that later links recognise a repeated send (I16).

A row is written once, when its link continues as new. The payload stays with that link, and is deleted with it. The row
is deleted by the first continuation after a day, or with the chain's last run.
"""

from __future__ import annotations

from dataclasses import dataclass

from loom.ids import Chain, Incarnation, Instant, Namespace
from loom.kernel.model.heads import ReplyStatus
from loom.kernel.model.raw_json import RawJson


@dataclass(frozen=True, slots=True, kw_only=True)
class PastMessage:
    """An `InboxMessage` without its payload."""

    namespace: Namespace
    chain: Chain
    incarnation: Incarnation  # of the link that has the whole message
    digest: str | None = None  # of the payload; None if reading it would have delayed the continuation
    message_id: str
    inbox_seq: int
    name: str
    key: str | None = None
    sender: str | None = None
    resumed: bool
    consumed_at: Instant
    reply_status: ReplyStatus | None = None
    reply: RawJson | None = None
    reply_types: RawJson | None = None
