"""Waits for a batch of messages. The messages stay in the inbox, so a wait that is given up loses none (I16)."""

from __future__ import annotations

from collections.abc import Iterable

from loom.ids import Sequence
from loom.kernel.model.parks import MessageWait, Wait, count_batch
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.rules.resume import answer_wait, take_token


def locate_full_batch(changes: ChangeBuilder, waits: Iterable[Wait], *, arriving: int = 0) -> MessageWait | None:
    """Return the first of the waits whose batch is full. `arriving`: messages for each that aren't stored yet."""
    for wait in waits:
        if isinstance(wait, MessageWait) and (wanted := count_batch(wait)) is not None:
            unread = changes.view.count_unread(changes.head.row_id, wait.message.name, wait.message.key)
            if unread + arriving >= wanted:
                return wait
    return None


def answer_batch(changes: ChangeBuilder, wait: MessageWait, *, by: str) -> Sequence:
    """Answer the park, and leave it to the next owner to consume the messages."""
    take_token(changes)
    return answer_wait(changes, wait, by=by)
