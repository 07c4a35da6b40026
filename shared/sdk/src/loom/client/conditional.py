"""A resume for engines that append events themselves: acquire the open park, then resume it with that credential."""

from __future__ import annotations

import secrets
from uuid import uuid4

from loom.errors import IllegalTransition, LoomError, NotParked, ResumeContended, Stale
from loom.ids import ExecutionRef, GrantSecret, Sequence, Token
from loom.kernel import calls as c
from loom.kernel.model.parks import Answer, MessageWait, answer_from_children, is_for_children
from loom.stores.event_store import EventStore

ATTEMPTS = 3
LEASE_MS = 10_000
OWNER = "resume-under-fence"


async def resume_under_fence(
    store: EventStore, execution: ExecutionRef, park_seq: Sequence, answers: Answer | None
) -> c.Resumed:
    """Resume the execution from its park at `park_seq`, with this answer, or without one if `answers` is None.

    Checks everything that could fail before it acquires the park. If the store reports a stale token, this reads the
    park again and retries with the current token, three attempts in all. A newer token doesn't mean that the park was
    answered, so an open park never leads to a final error (I12, I13).

    Raises NotParked if the park is not open, IllegalTransition if it can't be answered like this, NotYet if its timer
    is not due, ExecutionGone if the incarnation no longer exists, and ResumeContended if all attempts failed. After an
    error, no event was appended and the execution has no owner.
    """
    token = await _check_park(store, execution, park_seq, answers)
    for _ in range(ATTEMPTS):
        try:
            return await _acquire_and_answer(store, execution, park_seq, token, answers)
        except Stale as stale:
            now = await _check_park(store, execution, park_seq, answers)
            token = now if stale.current_token is None else Token(stale.current_token)
    raise ResumeContended(
        f"the park of {execution.execution_id} at {park_seq} was acquired by others {ATTEMPTS} times",
        execution_id=execution.execution_id,
        attempts=ATTEMPTS,
    )


async def _check_park(store: EventStore, execution: ExecutionRef, park_seq: Sequence, answers: Answer | None) -> Token:
    """Return the token of the park. Raises the errors of `resume_under_fence` if it can't be answered.

    Doesn't check whether a timer is due. Only the store's clock decides that.
    """
    park = await store.ask(
        c.ReadPark(
            namespace=execution.namespace, execution_id=execution.execution_id, incarnation=execution.incarnation
        )
    )
    if park.unknown_tail:
        raise ResumeContended(
            f"{execution.execution_id} was answered by a newer server's event",
            execution_id=execution.execution_id,
            attempts=0,
        )
    if park.park_seq != park_seq:
        raise NotParked(
            f"{execution.execution_id} is not parked at {park_seq}",
            execution_id=execution.execution_id,
            state=str(park.status),
            park_seq=park.park_seq,
        )
    reason = None if answers is None else why_not_answerable(park, answers)
    if reason:
        raise IllegalTransition(reason, execution_id=execution.execution_id)
    return park.token


def why_not_answerable(park: c.OpenPark, answers: Answer) -> str | None:
    """Return why the waits and children of the park don't allow this answer, or None if they do."""
    wait = next((wait for wait in park.waits if wait.id == answers.wait), None)
    if wait is None:
        return f"the park at {park.park_seq} has no wait {answers.wait}"
    if isinstance(wait, MessageWait):
        return f"the wait {wait.id} is for a message: send one"
    if not is_for_children(wait):
        return f"the wait {wait.id} is not for children" if answers.keys else None
    possible = answer_from_children(wait, {edge.child_key: edge for edge in park.edges})
    if possible is None or not set(answers.keys) <= set(possible.keys):
        return f"the children that the wait {wait.id} needs have not ended"
    if possible.keys and not answers.keys:
        return f"the answer to the wait {wait.id} names no child"
    return None


async def _acquire_and_answer(
    store: EventStore, execution: ExecutionRef, park_seq: Sequence, token: Token, answers: Answer | None
) -> c.Resumed:
    acquired = await store.ask(
        c.AcquireIfParked(
            namespace=execution.namespace,
            execution_id=execution.execution_id,
            incarnation=execution.incarnation,
            park_seq=park_seq,
            token=token,
            grant_secret=GrantSecret(secrets.token_hex(16)),
            owner=OWNER,
            ttl_ms=LEASE_MS,
        )
    )
    try:
        return await store.ask(
            c.Resume(
                namespace=execution.namespace,
                execution_id=execution.execution_id,
                incarnation=execution.incarnation,
                park_seq=park_seq,
                wait=answers.wait if answers else None,
                keys=answers.keys if answers else (),
                credential=acquired.credential,
                batch_id=uuid4().hex,
            )
        )
    except Stale:
        # Another owner has the execution by now, so there is nothing to release.
        raise
    except LoomError:
        # Otherwise nobody could answer the park until this lease has expired.
        await _release(store, acquired)
        raise


async def _release(store: EventStore, acquired: c.Claimed) -> None:
    """Release the lease. If this fails, the lease expires by itself."""
    of = acquired.credential
    try:
        await store.ask(c.Release(namespace=of.namespace, execution_id=of.execution_id, credential=of))
    except LoomError:
        return
