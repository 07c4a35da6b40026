"""The jobs that a step with a `transaction` enqueues. They commit with the step, in a second row of its receipt.

The worker sends them after the commit. If it dies before that, whoever closes the receipt sends them. The store
recognises those that it already has.
"""

from __future__ import annotations

import json
import logging
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from itertools import zip_longest

from loom.client.dated_starts import start_as_of
from loom.client.executions import Client
from loom.client.held_starts import OF_TRANSACTION, HeldStarts
from loom.client.packed_start import PackedStart
from loom.errors import Fatal, Invalid, Refused
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom.outbox.table import Entry, Row

KEY_SUFFIX = " enqueued"  # tells the row from that of the result

logger = logging.getLogger("loom.worker.transactions")


@contextmanager
def holding_starts() -> Iterator[HeldStarts]:
    """Hold the starts of all `enqueue` calls in the block."""
    held = HeldStarts()
    token = OF_TRANSACTION.set(held)
    try:
        yield held
    finally:
        OF_TRANSACTION.reset(token)
        held.close()


def encode_rows(rows: list[Row]) -> RawJson:
    """Return the form in which a receipt keeps its starts. Later releases must be able to read it."""
    return RawJson(json.dumps([row._asdict() for row in rows]))


async def deliver_rows(client: Client, rows: RawJson, starts: Sequence[PackedStart] = ()) -> None:
    """Make the starts of a receipt in their order. Raises Fatal if Loom finds one of them invalid.

    Only the worker that has committed has the `starts`, and knows for how long they have waited.
    """
    for members, start in zip_longest(rows.parse(), starts):
        row = Row(**members)
        try:
            for call in Entry.decode(row).list_calls():
                if isinstance(call, c.Start) and start is not None:
                    await start_as_of(client.store.ask, call, start._count_held_ms())
                else:
                    await client.store.ask(call)
        except Refused as error:
            # Another execution has the id or the key, and no further try would change that.
            logger.error("a step has committed, but its enqueue of %s was refused: %s", row.execution_id, error)
        except Invalid as error:
            raise Fatal(f"the step has committed, but its enqueue of {row.execution_id} was refused: {error}") from None
