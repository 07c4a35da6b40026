"""Laws about what Loom has accepted: messages, requests, decisions and scheduled times."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from itertools import pairwise

from loom.kernel.model.events import EventKind
from loom.testing.virtual_time import BEGUN_MS
from tools.drills.simulation.ledger import (
    Accepted,
    Attempt,
    Decided,
    Ledger,
    Repeated,
    Reran,
    Scheduled,
    Withdrawn,
    family_of,
)
from tools.drills.simulation.trials import Trial


def messages_are_read_or_reported(trial: Trial) -> Iterator[str]:
    """The workflow receives each accepted message, or `why` says that it hasn't. Each request gets a final status."""
    for message in trial.ledger.select(Accepted):
        why, reply = trial.reports.whys.get(message.execution_id), trial.reports.replies.get(message.message_id)
        if why is None or not why.head.ended:
            continue
        if message.is_request and (reply is None or not reply.is_final):
            yield f"{message.execution_id} has ended, but the request {message.message_id} is {reply and reply.status}"
        is_reported = message.is_request or any(reason.code == "never-read" for reason in why.reasons)
        if not is_reported and message.message_id not in _list_received(trial.ledger, message.execution_id):
            yield f"{message.execution_id} has ended without the message {message.message_id}, and nothing says so"


def withdrawn_requests_rest(trial: Trial) -> Iterator[str]:
    """A request that its caller has withdrawn before the workflow received it is never carried out.

    A fork that was made before the withdrawal has its own copy.
    """
    for request in trial.ledger.select(Withdrawn):
        forks = {each.new.family for each in trial.ledger.select(Reran) if each.at < request.at}
        forks -= {family_of(request.execution_id)}
        handled = {each.what for each in trial.ledger.select(Attempt) if each.effect[0] not in forks}
        if not request.was_received and request.message_id in handled:
            yield f"the request {request.message_id} was carried out, although its withdrawal said {request.status}"


def decisions_answer_their_question(trial: Trial) -> Iterator[str]:
    """A decision only answers the question that its sender saw, and only once."""
    decisions = trial.ledger.select(Decided)
    for number, each in enumerate(decisions):
        if each.seen.show != each.answered.show:
            yield f"a decision about {each.seen.show!r} has answered the question about {each.answered.show!r}"
        elif any(earlier.seen is each.seen for earlier in decisions[:number]):
            yield f"the decision about {each.seen.show!r} was accepted twice"


def scheduled_times_are_used_or_reported(trial: Trial) -> Iterator[str]:
    """Each time of a schedule starts once, or is listed as skipped or missed."""
    firings = trial.reports.firings
    for time in _list_times(trial.ledger):
        if not any(each.time <= time <= (each.last_time or each.time) for each in firings):
            yield f"nothing says what became of the scheduled time {(time - BEGUN_MS) // 1000}"
    for time, starts in Counter(each.time for each in firings if each.outcome == "started").items():
        if starts > 1:
            yield f"the scheduled time {(time - BEGUN_MS) // 1000} has started {starts} times"


def equal_calls_are_repeats(trial: Trial) -> Iterator[str]:
    """A start or a message that is repeated with equal values succeeds. Without a fingerprint, coded bytes count."""
    for each in trial.ledger.select(Repeated):
        if each.problem and not (trial.story.codec == "keyed" and each.action.again == "reordered"):
            yield f"a repeated {type(each.action).__name__} got {each.problem}"


LAWS = (
    messages_are_read_or_reported,
    withdrawn_requests_rest,
    decisions_answer_their_question,
    scheduled_times_are_used_or_reported,
    equal_calls_are_repeats,
)


def _list_received(ledger: Ledger, execution_id: str) -> set[str]:
    """Return the ids of the messages in the logs that no rerun has replaced."""
    runs = [run for run in ledger.list_runs(execution_id) if run.head.rerun_as is None]
    return {form["message_id"] for run in runs for form in run.read(EventKind.MESSAGE_CONSUMED)}


def _list_times(ledger: Ledger) -> Iterator[int]:
    """Yield the times, in the store's milliseconds, that have passed while the schedule was active."""
    for since, until in pairwise(ledger.select(Scheduled)):
        if since.every is not None:
            first, last = (BEGUN_MS + round(1000 * each.at) for each in (since, until))
            every_ms = since.every * 1000
            yield from range(first - first % every_ms + every_ms, last, every_ms)
