"""The messages for a page of a log. Users' values keep their text, so that no number loses a digit."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from loom.client.following import identify_step
from loom.client.runs import Cursor, Page
from loom.client.values.failures import read_failure
from loom.kernel.model.command_ids import is_command_id, name_in
from loom.kernel.model.events import Event, EventKind, kind_of, split_payload
from loom.kernel.model.heads import ENDED
from loom.kernel.model.pages import size_of_event, size_of_report
from loom.kernel.model.raw_json import encode
from loom.kernel.model.records import StepReport
from loom_event_store.clients.updates import messages as m


def trim_page(page: Page) -> Page:
    """Drop the audit events after the end of an earlier run, and reports that are over or would overtake events."""
    log = page.log
    for count, event in enumerate(() if page.is_newest else log.events, 1):
        if event.kind == EventKind.EXECUTION_CONTINUED:
            log = replace(log, events=log.events[:count], last_seq=event.seq)
    has_reports = page.is_present and log.status not in ENDED
    return replace(page, log=log if has_reports else replace(log, reports=()))


def size_of_page(page: Page) -> int:
    """Return the size of the page's payloads in bytes."""
    return sum(map(size_of_event, page.log.events)) + sum(map(size_of_report, page.log.reports))


def list_messages(page: Page) -> Iterator[tuple[m.Message, Cursor]]:
    """Yield each message with the cursor after it."""
    run = page.cursor.run
    if page.skipped:
        yield m.SkippedMessage(first_run=page.skipped[0], last_run=page.skipped[-1]), page.cursor
    if page.cursor.has_original and page.cursor.seq == 0:
        yield m.ContinuedMessage(run=run - 1, rerun=True), replace(page.cursor, seq=1)
    for event in page.news:
        if message := _describe_event(event, run):
            yield message, replace(page, log=replace(page.log, events=(event,), reports=())).end
    for report in page.log.reports:
        yield _describe_report(report, run), replace(page.end, report=report.number)


def _describe_event(event: Event, run: int) -> m.Message | None:
    """Return the message for an event, or None if it is of no use for a page."""
    match event.kind:
        case EventKind.STEP_COMPLETED | EventKind.STEP_FAILED:
            return _describe_step(event, run)
        case EventKind.EXECUTION_CONTINUED:
            return m.ContinuedMessage(run=run)
        case EventKind.EXECUTION_APPROVAL_REQUESTED:
            asked = split_payload(event)
            return m.ApprovalMessage(
                run=run,
                key=asked["key"],
                show=asked["show"],
                schema=asked["schema"],
                by=asked["by"],
                groups=asked["groups"],
                not_by=asked["not_by"],
            )
        case EventKind.EXECUTION_APPROVAL_CLOSED:
            end = split_payload(event)
            return m.DecisionMessage(
                run=run, key=end["key"], status=end["status"], decision=end["decision"], decided_by=end["decided_by"]
            )
    is_emitted = kind_of(event.kind) is None and not event.kernel
    return m.EmitMessage(run=run, seq=event.seq, kind=event.kind, payload=event.payload) if is_emitted else None


def _describe_step(event: Event, run: int) -> m.StepMessage | None:
    """Return None for the end of a wait, and for an engine's event that has another form than the SDK's."""
    members = split_payload(event)
    command = members["command"].parse()
    if members["type"] != '"step"' or not isinstance(command, str):
        return None
    step = m.StepMessage(run=run, step=identify_step(run, command), name=_name_of(command), status="completed")
    if event.kind == EventKind.STEP_COMPLETED:
        return replace(step, result=members["result"])
    type_name, message, _, _ = read_failure(members["failure"].parse())
    return replace(step, status="failed", failure=encode({"type": type_name, "message": message}))


def _describe_report(report: StepReport, run: int) -> m.ReportMessage:
    step, name = identify_step(run, report.step), _name_of(report.step)
    return m.ReportMessage(run=run, step=step, name=name, start=report.start, values=report.values)


def _name_of(command: str) -> str:
    """Return the name in the id of a command. Another engine's id stays whole."""
    return name_in(command) if is_command_id(command) else command
