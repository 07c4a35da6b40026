"""The change from a run that has ended to its successor: a new chain, which gets the id and the waiting messages (I71).

A message *waits* for the next run if it is unread and has a `next_start`. That is null if it was sent to a replacement.
"""

from __future__ import annotations

from dataclasses import fields, replace
from typing import Any

from loom.ids import ExecutionId, Instant, Sequence
from loom.kernel import calls as c
from loom.kernel.model.callers import decode_caller
from loom.kernel.model.events import read_start
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.raw_json import RawJson, encode, split_members
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.rules.debounce import locate_window, set_beginning
from loom.kernel.rules.earlier_runs import locate_replacement, lock_run
from loom.kernel.rules.start import open_head, record_start
from loom.kernel.store.change import MoveMessages, RememberMessages, TxContext, WriteSeenKey
from loom.kernel.store.digests import chain_id, digest_of_text, ended_link_id
from loom.kernel.store.seen_keys import CHAIN, KEPT_MS, SeenKey
from loom.kernel.store.view import View

BY_REQUEST = ""
"""The `inbox_mark` of a run that no waiting messages have started."""


def follow_end(ended: ChangeBuilder, replacement: Head | None) -> None:
    """Give the id to the `replacement`, or to a run for the waiting messages. Call this right after the end."""
    if not ended.head.is_serial or ended.head.is_renamed:
        return
    following = _start_for_messages(ended) if replacement is None else _admit(ended, replacement)
    if following is None:
        ended.update_head(successor=None)
        _remember_messages(ended)
    else:
        hand_over(ended, following)


def lock_replacement(view: View, head: Head) -> Head | None:
    """Return the run that waits for the end of this one, under its lock."""
    waiting = lock_run(view, locate_replacement(view, head))
    return waiting if waiting is not None and waiting.is_replacement else None


def open_run(
    view: View, tx: TxContext, how: c.Start | c.StartIfAbsent, address: c.Start | c.Send | Head
) -> ChangeBuilder:
    """Begin a change that creates a serial head, without its first event."""
    changes = open_head(view, tx, how, None, address=(address.namespace, address.execution_id), queue=how.queue)
    changes.update_head(inbox_mark=BY_REQUEST)
    return changes


def hand_over(ended: ChangeBuilder, following: ChangeBuilder) -> None:
    """Rename the ended run, which may be a tombstone. The changes of its successor become a part of its own."""
    old, new = ended.head, following.head
    _remember_messages(ended)
    key = f"{CHAIN}{int(old.chain)}"
    address: dict[str, Any] = {"namespace": old.namespace, "execution_id": old.execution_id}
    ended.write(WriteSeenKey(SeenKey(**address, key=key, incarnation=old.incarnation, seen_at=ended.tx.now)))
    _rename(ended, ended_link_id(old.ref))
    mark = old.inbox_mark or BY_REQUEST
    ended.update_head(successor=new.incarnation, inbox_mark=mark, archived_seq=None, postponed_until=None)
    following.update_head(token=max(old.token, new.token))  # outside systems may compare the tokens of an id (I19)
    following.write(MoveMessages(old.row_id, new.row_id, consumed_since=None))
    ended.followers.append(following)


def _remember_messages(ended: ChangeBuilder) -> None:
    head, now = ended.head, ended.tx.now
    ended.write(RememberMessages(head.row_id, head.ref, consumed_since=Instant(now - KEPT_MS), at=now))


def _rename(changes: ChangeBuilder, execution_id: ExecutionId) -> None:
    above, below = changes.edges_of_child(), changes.edges_of_parent()
    changes.update_head(execution_id=execution_id)
    for edge in above:
        changes.write_edge(replace(edge, child=changes.head.ref))
    for edge in below:
        changes.write_edge(replace(edge, parent=changes.head.ref))


def _admit(ended: ChangeBuilder, waiting: Head) -> ChangeBuilder:
    """Let workers claim a replacement. Its delay counts from its start, like that of any execution."""
    first, now = ended.view.event(waiting.row_id, Sequence(1)), ended.tx.now
    follows = read_start(first).get("follows")
    delay_ms = (follows or {}).get("delay_ms") or 0
    left_ms = min(delay_ms, waiting.created_at + delay_ms - now)
    changes = ChangeBuilder(ended.view, ended.tx, waiting)
    changes.update_head(not_before=None, status_at=now)
    if window := locate_window(ended.view, waiting):
        set_beginning(changes, window)
    elif left_ms > 0:
        changes.update_head(not_before=Instant(now + left_ms), delay_ms=left_ms)
    _rename(changes, chain_id(waiting.ref))
    changes.hint_runnable("continued")
    return changes


def _start_for_messages(ended: ChangeBuilder) -> ChangeBuilder | None:
    """Start a run as the oldest waiting message would have, if it had come after this end.

    Return None unless the run has completed. Also return None if it has left exactly the messages that started it,
    because each further run would do the same.
    """
    view, head = ended.view, ended.head
    found = view.messages_for_next_run(head.row_id) if head.status is Status.COMPLETED else ()
    waiting = [id for id, can_start in found if can_start and not ended.has_consumed(id)]
    mark = digest_of_text(encode(waiting))
    oldest = ended.message(waiting[0]) if waiting and mark != head.inbox_mark else None
    if oldest is None or oldest.next_start is None:
        return None
    how = _decode_start(oldest.next_start)
    following = open_run(view, ended.tx, how, head)
    following.update_head(inbox_mark=mark)
    caller = decode_caller(oldest.caller, oldest.caller_name)
    record_start(following, how, reason="continued", caller=caller, is_reuse=True)
    return following


def _decode_start(text: RawJson) -> c.StartIfAbsent:
    """Read an encoded start. Its values keep their text, and members of a newer version are left out."""
    members, values = split_members(text), {}
    for name in members.keys() & {field.name for field in fields(c.StartIfAbsent)}:
        value = members[name] if name in ("input", "types") else members[name].parse()
        values[name] = tuple(value) if isinstance(value, list) else value
    return c.StartIfAbsent(**values)  # type: ignore[arg-type]
