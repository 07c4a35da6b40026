"""Retries of calls. They are recognised by the event that the first try wrote (I3)."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from loom.errors import KeyReused
from loom.ids import ANY, Credential, SeenIncarnation
from loom.kernel.calls import Start
from loom.kernel.model.events import Event, split_payload
from loom.kernel.model.heads import DEFAULT_QUEUE, Head
from loom.kernel.model.raw_json import RawJson
from loom.kernel.store.digests import digest_of
from loom.kernel.store.view import View

_OF_START = "start of the chain "  # followed by its Idempotency-Key


def named_head(view: View, call: Any) -> Head | None:
    """Return the head that the call is for, or None.

    If the call names an incarnation, it may be an ended link of the chain. Otherwise it is the one that has the id now.
    """
    credential: Credential | None = getattr(call, "credential", None)
    seen: SeenIncarnation | None = credential.incarnation if credential else getattr(call, "incarnation", None)
    if seen is None or seen == ANY:
        return view.head_named(call.namespace, call.execution_id)
    head = view.head_of(seen)
    return head if head is not None and is_link_of(head, call) else None


def is_link_of(head: Head, call: Any) -> bool:
    """Return whether the head has the call's id, or had it as an earlier link.

    Without this check a caller could find out which Idempotency-Keys another execution has seen.
    """
    names = (call.execution_id, f"{call.execution_id}~{int(head.incarnation)}")
    return head.namespace == call.namespace and head.execution_id in names


def first_event(
    view: View, head: Head | None, call: Any, whole: Any = None, *, respell: Callable[[Event], Any] | None = None
) -> Event | None:
    """Return the first event that an earlier try of this call wrote, or None if there was none.

    Raises KeyReused if another call had the same Idempotency-Key. `whole`: the batch, if `call` is a part of one.
    `respell` returns the call with its value as the first try has spelled it. Digests are always those of bytes,
    because stores of earlier releases compare them, too.
    """
    if head is None or call.batch_id is None:
        return None
    event = view.event_of_batch(head.row_id, call.batch_id)
    if event is None or event.batch_digest == digest_of(whole or call):
        return event
    if respell is None or event.batch_digest != digest_of(respell(event)):
        raise KeyReused(
            f"the Idempotency-Key {call.batch_id} was used for another call on {head.execution_id}",
            execution_id=head.execution_id,
        )
    return event


def respell_queue(call: Start, digest: str | None, queue: str | None) -> Start:
    """Return the start with the queue that its first try has named. That try has this digest, and runs on `queue`.

    A deploy may give a job a queue, or another one. A start that is repeated afterwards is still the same start.
    """
    if call.queue is not None:
        for named in (queue or DEFAULT_QUEUE, DEFAULT_QUEUE):  # a start by name says `default`, wherever it runs
            if digest_of(moved := replace(call, queue=named)) == digest:
                return moved
    return call


def pass_on_start_key(head: Head, first: Event | None) -> str | None:
    """Return the key for event 1 of the chain's next run. Retention may delete the first run of a live chain."""
    key = None if first is None else first.batch_id
    return _OF_START + key if key is not None and head.link == 1 else key


def has_start_key(view: View, head: Head, key: str) -> bool:
    """Return whether this is a later run of a chain that was started with this Idempotency-Key."""
    return head.link > 1 and view.event_of_batch(head.row_id, _OF_START + key) is not None


def read_input(started: Event) -> RawJson:
    """Return the input in the first event of a log, as its caller has spelled it."""
    return split_payload(started)["input"]
