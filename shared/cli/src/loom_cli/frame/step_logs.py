"""The log lines of steps that `loom show` prints."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from loom.client.step_logs import StepLog, choose_logged, list_refs, read_step_log
from loom.client.timelines import read_rows
from loom.client.values.storage import Values
from loom.errors import LoomError
from loom.kernel.explain.timeline.rows import Row
from loom.kernel.model.heads import Head
from loom.kernel.model.parks import Edge
from loom.kernel.model.routed_steps import read_route
from loom.kernel.store.step_logs import format_dropped
from loom.kernel.text.times import show_instant
from loom.stores.event_store import EventStore
from loom_cli.frame.output import Output, TextBlock, visible

STEPS_SHOWN = 5
LINES_SHOWN = 20  # of each step


async def read_logs(
    store: EventStore,
    head: Head,
    edges: Sequence[Edge],
    rows: Sequence[Row],
    values: Values,
    output: Output,
    *,
    is_whole: bool,
) -> list[StepLog]:
    """Return the lines of all steps, or of the few latest, among which those that haven't completed come first.

    `rows` is empty if the caller hasn't read the whole event log.
    """
    logs = []
    try:
        refs = await list_refs(store, head)
        has_routed = any(read_route(edge.child_key) for edge in edges)
        if not rows and (refs or has_routed):
            rows, _ = await read_rows(store, head, edges)
        logged = choose_logged(rows, refs)
        chosen = logged
        if not is_whole:
            chosen = sorted(logged, key=lambda row: (row.state != "completed", row.seq))[-STEPS_SHOWN:]
        for row in sorted(chosen, key=lambda row: row.seq):
            if log := await read_step_log(store, head, row, values):
                logs.append(log)
    except LoomError as error:
        output.warn(f"can't read the log lines of the steps: {error}")
    except Exception as error:  # a codec may raise anything, and the rest of the execution is still worth printing
        output.warn(
            f"can't decode the log lines of the steps; pass their worker's codec as --codec FILE:NAME ({error})"
        )
    else:
        if logs and len(chosen) < len(logged):
            output.say("the log lines of earlier steps are not shown; use --all to see them")
    return logs


def format_log(log: StepLog, *, is_whole: bool) -> TextBlock:
    """Return a block that begins with an empty line. It has no control characters, because lines quote any data."""
    return TextBlock("\n".join(map(visible, _list_texts(log, is_whole=is_whole))))


def _list_texts(log: StepLog, *, is_whole: bool) -> Iterator[str]:
    lines = log.lines if is_whole else log.lines[-LINES_SHOWN:]
    yield ""
    yield f"Log of {log.name}: {log.label}" if log.label else f"Log of {log.name}"
    if log.dropped:
        yield f"  {format_dropped(log.dropped)}"
    if len(lines) < len(log.lines):
        yield f"  {len(log.lines) - len(lines)} earlier lines not shown; use --all to see them"
    for line in lines:
        first, *further = line.text.split("\n")
        yield f"  {show_instant(line.at)}  attempt {line.attempt}  {line.level:<7}  {first}"
        # The indentation keeps a text with line breaks from looking like several records.
        yield from (f"      {text}" for text in further)
