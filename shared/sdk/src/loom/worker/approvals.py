"""A workflow's side of approvals: it asks, waits for the decision, and withdraws the question if it stops waiting."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import Any, Generic, TypeVar, get_args, get_origin

from loom.client.values.plain import encode_plain
from loom.errors import MessageTimeout, StepFailed
from loom.kernel.model import payloads as p
from loom.kernel.model.approvals import DECISION
from loom.kernel.model.events import EventKind, NewEvent
from loom.kernel.model.raw_json import RawJson, encode
from loom.worker.commands.commands import Announce, AwaitDecision, Commands, Sleep
from loom.worker.commands.names import check_name
from loom.worker.event_loop import waiting
from loom.worker.event_loop.message_futures import MessageTask
from loom.worker.requests import explain_misfit
from loom.worker.schemas.decisions import make_schema

R_co = TypeVar("R_co", covariant=True)


@dataclass(frozen=True, slots=True)
class Decided(Generic[R_co]):
    """A decision with the name of the deciding API key or token: `await ctx.approval("pay", type=Decided[bool])`."""

    value: R_co
    by: str | None

    def __bool__(self) -> bool:
        """Return the truth of the value, so that `if decided:` doesn't take a refusal for consent."""
        return bool(self.value)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Question:
    name: str
    show: RawJson
    type: Any
    schema: RawJson
    deciders: p.Deciders
    timeout_ms: int | None


@dataclass(frozen=True, slots=True)
class _Asking:
    suffix: str
    requested: asyncio.Future[Any]
    decision: asyncio.Future[Any]


_OUTDATED = object()  # the result of a wait for a decision that a rerun has ended


class Approvals:
    """The approvals of one run, which is number `run` of its chain."""

    def __init__(self, commands: Commands, run: int) -> None:
        self._commands = commands
        self._counts: Counter[str] = Counter()
        self._asking: dict[str, _Asking] = {}  # by key
        self.reuse: str | None = None  # if earlier executions have had this id, and may have sent links
        self.set_run(run)

    def set_run(self, run: int) -> None:
        """Give further approvals the keys of this run."""
        self._suffix = f"@{run}" if run > 1 else ""

    def ask_anew(self, outdated: Collection[str]) -> None:
        """Ask again under new keys, for these approvals and for unrecorded ones of an earlier run (I65)."""
        for key, asking in self._asking.items():
            is_unrecorded = not asking.requested.done()
            if not asking.decision.done() and (key in outdated or (is_unrecorded and asking.suffix != self._suffix)):
                asking.decision.set_result(_OUTDATED)
                if is_unrecorded:
                    asking.requested.set_result(None)

    async def ask(self, name: str, show: Any, type: Any, deciders: p.Deciders, timeout_ms: int | None) -> Any:
        """Return the decision. If one passes the store's check, but not a validator of its type, ask again."""
        wants_name = (get_origin(type) or type) is Decided
        type = (get_args(type) or (Any,))[0] if wants_name else type
        question = _Question(
            name=check_name(name),
            show=encode_plain(show),
            type=type,
            schema=make_schema(type),
            deciders=deciders,
            timeout_ms=timeout_ms,
        )
        problem = None
        while True:
            ended = await self._ask_once(question, problem)
            if ended.cancelled():
                timed_out = MessageTimeout(f"nobody decided {name} within {timeout_ms} ms")
                self._commands.loop.track_error(timed_out)
                raise timed_out
            if isinstance(error := ended.exception(), StepFailed):
                problem = explain_misfit(error)
            elif ended.result() is not _OUTDATED:
                decided = Decided(*ended.result())
                return decided if wants_name else decided.value

    async def _ask_once(self, question: _Question, problem: str | None) -> asyncio.Future[Any]:
        """Return the wait for the decision, once it is done. It is cancelled if the timeout was first in the store."""
        name, key, ask = question.name, self._make_key(question.name), self._commands.ask
        payload = p.ApprovalRequested(
            key=key,
            show=question.show,
            schema=question.schema,
            **question.deciders,
            timeout_ms=question.timeout_ms,
            problem=problem,
        )
        compared = {"key": key, "show": question.show.parse()}  # people must have seen what the code now acts on
        event = NewEvent(kind=EventKind.EXECUTION_APPROVAL_REQUESTED, payload=encode(payload))
        requested = ask(f"approval {name}", Announce(event, compared), compared=compared)
        decision = self._commands.await_message(
            f"decision {name}", AwaitDecision({DECISION: question.type}, key, False)
        )
        if isinstance(task := asyncio.current_task(self._commands.loop), MessageTask):
            # The approval is a task of its own, as in `ctx.wait`. Its decision is only read if that task's result is.
            task.take_decision(decision)
        self._asking[key] = _Asking(self._suffix, requested, decision)
        try:
            await requested
            sleep = None if question.timeout_ms is None else ask(f"decision {name}~timeout", Sleep(question.timeout_ms))
            await waiting.wait([decision], sleep, asyncio.ALL_COMPLETED)
            if not decision.done():
                self._withdraw(name, key, "timed-out", decision)
                await waiting.wait([decision], None, asyncio.ALL_COMPLETED)
        except (asyncio.CancelledError, StepFailed):
            if requested.cancelled() or requested.exception():
                decision.cancel()
            elif not decision.done():
                self._withdraw(name, key, "withdrawn", decision)
            raise
        finally:
            del self._asking[key]
        return decision

    def _withdraw(self, name: str, key: str, status: str, decision: asyncio.Future[Any]) -> None:
        """Close the approval and cancel the wait. If a person was first, the store refuses, and the decision comes."""
        event = NewEvent(kind=EventKind.EXECUTION_APPROVAL_CLOSED, payload=encode({"key": key, "status": status}))
        closed = self._commands.ask(f"withdraw {name}", Announce(event, key), compared={"key": key})
        closed.add_done_callback(lambda _: closed.cancelled() or closed.exception() or decision.cancel())

    def _make_key(self, name: str) -> str:
        """Return a key that the id hasn't used. Otherwise a late decision would answer the next question unseen."""
        if self.reuse is not None:
            name += f"~{self.reuse}"
        key = first = name + self._suffix
        while self._counts[key]:
            self._counts[first] += 1
            key = f"{first}~{self._counts[first]}"
        self._counts[key] += 1
        return key


def describe_deciders(
    by: Iterable[str] | None, groups: Iterable[str] | None, not_by: Iterable[str | None] | None
) -> p.Deciders:
    """Return the members of a request that say who may decide. Raises TypeError.

    A None stays in `not_by`, and only blocks a new request. So a deploy can add `not_by` while executions wait.
    """
    deciders = p.Deciders(by=_list_approvers(by, "`by` needs the names of keys or tokens"))
    if groups is not None:
        deciders["groups"] = _list_approvers(groups, "`groups` needs the names of groups")
    excluded: list[Any] = list(not_by) if isinstance(not_by, Iterable) and not isinstance(not_by, str) else [not_by]
    if not all(isinstance(name, str | None) for name in excluded):
        raise TypeError(f"`not_by` needs the names of keys or tokens, not {not_by!r}: pass each name as a text")
    if excluded:
        deciders["not_by"] = sorted(set(excluded), key=str)
    return deciders


def _list_approvers(given: Iterable[str] | None, need: str) -> list[str]:
    """Return the names, or none if everybody may decide. An empty list is a mistake, which mustn't let everybody."""
    names: list[Any] = [given] if isinstance(given, str) else sorted(given or (), key=str)
    if given is not None and not (names and all(isinstance(name, str) and name for name in names)):
        raise TypeError(f"{need}, not {given!r}: pass None to let everybody decide")
    return names
