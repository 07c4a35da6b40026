"""The traceback that `loom show`, `loom why` and `loom result` print."""

from __future__ import annotations

from contextlib import suppress

from loom.client.tracebacks import read_step_traceback, read_traceback
from loom.errors import LoomError
from loom.kernel import calls as c
from loom.kernel.model.events import Event, EventKind
from loom.kernel.model.heads import LIVE, Head
from loom.stores.event_store import EventStore
from loom_cli.frame.output import Block, TextBlock, visible


async def locate_traceback(store: EventStore, head: Head, ending: Event | None, why: c.Why | None = None) -> str:
    """Return the traceback of a failed execution, or of the step that delays an open one. Otherwise return ""."""
    if ending is not None and ending.kind == EventKind.EXECUTION_FAILED:
        with suppress(ValueError, RecursionError):  # engines may write any payload
            return await read_traceback(store, head.ref, ending.payload.parse())
    elif head.status in LIVE:
        with suppress(LoomError):
            if why is None:
                why = await store.ask(c.ReadWhy(namespace=head.namespace, execution_id=head.execution_id))
            return await read_step_traceback(store, why)
    return ""


def list_traceback_lines(traceback: str) -> list[str]:
    """Return the lines without control characters, because messages quote customers' data."""
    return [visible(line) for line in traceback.rstrip("\n").split("\n")] if traceback else []


def format_traceback(traceback: str) -> list[Block]:
    """Return a block that begins with an empty line, or no block without a traceback."""
    return [TextBlock("\n".join(["", *list_traceback_lines(traceback)]))] if traceback else []
