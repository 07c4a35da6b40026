"""The move of an execution that waits for a withdrawn version. A claim locks the same head, so only one wins."""

from __future__ import annotations

from collections.abc import Iterator

from loom.ids import Instant, Sequence
from loom.kernel import calls as c
from loom.kernel.model import coded_values
from loom.kernel.model.events import AUDIT_KINDS, Event, EventKind, read_start
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.large_values import has_references
from loom.kernel.model.raw_json import RawJson
from loom.kernel.rules.change_builder import ChangeBuilder
from loom.kernel.rules.fence import require_live
from loom.kernel.rules.idempotency import read_input
from loom.kernel.rules.quarantine import clear_lost_owner
from loom.kernel.rules.start import read_rollout
from loom.kernel.rules.versions import set_version
from loom.kernel.store.argument_check import check_arguments, split_input
from loom.kernel.store.change import Change, TxContext
from loom.kernel.store.view import View

_STARTS = (EventKind.EXECUTION_STARTED, EventKind.EXECUTION_DEBOUNCED)
_WITHOUT_WORK = frozenset({*_STARTS, *AUDIT_KINDS, EventKind.EXECUTION_CANCEL_REQUESTED})


def follow_rollout(view: View, call: c.FollowRollout, tx: TxContext) -> Change:
    """Move the execution to the current version, or name the reason why the execution stays."""
    head = require_live(view.head_named(call.namespace, call.execution_id), call.incarnation, of=call.execution_id)
    rollout = read_rollout(view, head.namespace, head.queue, head.workflow, tx.now)
    if rollout.percent_of(head.code_version):
        return Change((), c.RolloutFollowed(code_version=head.code_version))
    head = clear_lost_owner(head, tx)
    if stays := _why_stays(view, head, rollout.current, force=call.force):
        return Change((), c.RolloutFollowed(code_version=head.code_version, stays=stays))
    changes = ChangeBuilder(view, tx, head)
    set_version(changes, rollout.current)
    return changes.change(c.RolloutFollowed(code_version=rollout.current))


def _why_stays(view: View, head: Head, version: str, *, force: bool) -> c.Stay | None:
    if _has_begun(view, head):
        return "begun"
    last = _locate_last_start(view, head)
    start = read_start(last)
    if last is None or not start.get("by_name"):
        return "pinned"
    if "expires_at" in start.get("schedule", ()):  # that limit only holds while the log has one event
        return "expiring"
    if head.owner is not None:
        return "held"
    return None if force or _fits(view, head, read_input(last), version) else "unfit"


def _has_begun(view: View, head: Head) -> bool:
    """A claim alone has no effect, because a worker records each step, message and child before that begins."""
    if head.status is not Status.RUNNING:
        return head.status is not Status.PENDING
    return any(event.kind not in _WITHOUT_WORK for event in _read_backwards(view, head))


def _locate_last_start(view: View, head: Head) -> Event | None:
    """Return the event with the input that counts. After a debounce, that isn't the first."""
    return next((event for event in _read_backwards(view, head) if event.kind in _STARTS), None)


def _read_backwards(view: View, head: Head) -> Iterator[Event]:
    return filter(None, (view.event(head.row_id, Sequence(seq)) for seq in range(head.last_seq, 0, -1)))


def _fits(view: View, head: Head, input: RawJson, version: str) -> bool:
    """An input that the store can't read only fits if both versions have the same schema."""
    schema = _read_schema(view, head, version)
    if schema is None or schema == _read_schema(view, head, head.code_version):
        return True
    is_readable = not has_references(input) and not coded_values.MARKER.search(input)
    return is_readable and not any(check_arguments(schema.parse(), *split_input(input.parse())))


def _read_schema(view: View, head: Head, version: str) -> RawJson | None:
    call = c.ListWorkflows(namespace=head.namespace, queue=head.queue, workflow=head.workflow, code_version=version)
    return next((known.input_schema for known in view.workflows(call, Instant(0), 0, 1)), None)
