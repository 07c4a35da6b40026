"""The runs of an id other than the one that has it now, and the calls that have reached them (I71).

An id only has such runs if its head `is_serial`, so other executions read nothing here.
"""

from __future__ import annotations

from dataclasses import replace

from loom.errors import KeyReused
from loom.ids import ANY, Chain, ExecutionRef, Incarnation, SeenChain, Token
from loom.kernel import calls as c
from loom.kernel.model.heads import Head, Status
from loom.kernel.model.raw_json import NULL, RawJson, encode
from loom.kernel.rules.idempotency import respell_queue
from loom.kernel.store.change import TxContext, Write, WriteSeenKey
from loom.kernel.store.digests import chain_id, digest_of
from loom.kernel.store.seen_keys import CALL, CHAIN, MESSAGE, SeenKey
from loom.kernel.store.view import View

_Stop = c.Cancel | c.Terminate | c.Fail


def locate_replacement(view: View, head: Head) -> Head | None:
    """Return the run that waits for the end of this one. It isn't locked."""
    waiting = None if head.successor is None or head.ended else view.head_of(head.successor)
    return waiting if waiting is not None and waiting.is_replacement else None


def locate_other_chain(view: View, named: Head | None, chain: SeenChain) -> Head | None:
    """Return the last run of a chain that has had the id of `named`, or waits for it. It isn't locked.

    After a day, only a chain with a single run is found.
    """
    if named is None or not named.is_serial or chain == ANY or chain == named.chain:
        return None
    seen = view.seen_key(named.namespace, named.execution_id, f"{CHAIN}{int(chain)}")
    run = view.head_of(Incarnation(chain) if seen is None else seen.incarnation)
    if run is None or (run.namespace, chain_id(run.ref), run.chain) != (named.namespace, named.execution_id, chain):
        return None
    return run if run.rerun_as is None and run.final_status is not Status.CONTINUED else None


def lock_run(view: View, run: Head | None) -> Head | None:
    """Return a run as it is under its lock. The caller has that of the id, so the run keeps its name."""
    return run and view.head_named(run.namespace, run.execution_id)


def recall_message(view: View, call: c.Send | c.ReadReply | c.WithdrawMessage) -> SeenKey | None:
    """Return the key of a message that an ended run has kept, if that run is of the call's chain."""
    seen = view.seen_key(call.namespace, call.execution_id, MESSAGE + call.message_id)
    if seen is None or call.chain == ANY:
        return seen
    run = view.head_of(seen.incarnation)
    return seen if run is not None and run.chain == call.chain else None


def recall_start(view: View, call: c.Start) -> c.Started | None:
    """Return the first response if this start is a retry. Raises KeyReused, but doesn't compare the input."""
    seen = _recall(view, replace(call, input=NULL))
    if seen is None or seen.response is None:
        return None
    form = seen.response.parse()
    return c.Started(
        execution=ExecutionRef.decode(form["execution"]),
        chain=Chain.parse(form["chain"]),
        token=Token.parse(form["token"]),
        status=Status(form["status"]),
        created=form["created"],
    )


def remember_start(call: c.Start, started: c.Started, tx: TxContext) -> Write:
    """Return the write by which a retry is recognised. A codec may give its input other bytes."""
    return _remember(replace(call, input=NULL), started.execution.incarnation, tx, encode(started))


def recall_stop(view: View, named: Head | None, call: _Stop) -> Head | None:
    """Return the run that an earlier try has stopped. Otherwise a retry would stop its successor."""
    seen = _recall(view, call) if named is not None and named.is_serial and call.batch_id else None
    return None if seen is None else view.head_of(seen.incarnation)


def remember_stop(call: _Stop, run: Head, tx: TxContext) -> tuple[Write, ...]:
    """Return the writes for `recall_stop`."""
    if not run.is_serial or call.batch_id is None or call.execution_id != chain_id(run.ref):
        return ()
    return (_remember(call, run.incarnation, tx),)


def _recall(view: View, call: c.Start | _Stop) -> SeenKey | None:
    seen = view.seen_key(call.namespace, call.execution_id, f"{CALL}{call.batch_id}")
    if seen is not None and seen.digest != digest_of(call) and isinstance(call, c.Start):
        run = view.head_of(seen.incarnation)
        call = respell_queue(call, seen.digest, None if run is None else run.queue)
    if seen is not None and seen.digest != digest_of(call):
        raise KeyReused(
            f"the Idempotency-Key {call.batch_id} was used for another call on {call.execution_id}",
            execution_id=call.execution_id,
        )
    return seen


def _remember(call: c.Start | _Stop, run: Incarnation, tx: TxContext, response: RawJson | None = None) -> Write:
    seen = SeenKey(
        namespace=call.namespace,
        execution_id=call.execution_id,
        key=f"{CALL}{call.batch_id}",
        incarnation=run,
        digest=digest_of(call),
        response=response,
        seen_at=tx.now,
    )
    return WriteSeenKey(seen)
