"""The steps that wait for a worker's places. They decide what the worker claims, and what it hands back (ADR 29)."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Collection, Iterator
from contextvars import Context

from loom.ids import Namespace
from loom.kernel import calls as c
from loom.worker.run.run import Run

REVIEW_S = 1.0  # between the searches for surplus executions; a younger waitlist may end too soon to be worth a replay
SURPLUS_ROUNDS = 2  # waiting steps for each place; must exceed the one round at which the worker ceases to claim
SURPLUS_STEPS_MIN = 5  # an execution with fewer waiting steps stays
KINDS_MAX = 100


class Backlogs:
    """The backlogs of the fan-outs among a worker's `runs`, a collection that the worker keeps up to date."""

    def __init__(self, runs: Collection[Run], places: int) -> None:
        self._runs = runs
        self._places = places
        self._is_review_due = False

    def describe(self, namespace: Namespace) -> c.WorkerBacklog | None:
        """Return the condition for a claim, or None if the worker takes any work."""
        if not self._is_review_due:  # no step waits, so plain workflows don't pay for the search
            return None
        # A map's unbegun items don't count here, or one large import would keep out all small ones of its workflow.
        fan_outs = [
            run for run in self._list_fan_outs() if run.head.namespace == namespace and run.places.waitlist.waiters
        ]
        if not fan_outs:
            return None
        priority, waiting = max(run.places.waitlist.priority for run in fan_outs), Counter[tuple[str, str | None]]()
        for run in fan_outs:
            if run.places.waitlist.priority == priority:
                waiting[run.head.workflow_key, run.head.group] += len(run.places.waitlist.waiters)
        many = (kind for kind, steps in waiting.most_common(KINDS_MAX) if steps >= self._places)
        kinds = tuple(c.KindOfWork(workflow_key=key, group=group) for key, group in many)
        return c.WorkerBacklog(priority=priority, kinds=kinds)

    def _list_fan_outs(self) -> Iterator[Run]:
        """Yield the runs that have several steps, at least one of which waits for a place, or a wide map.

        Skip runs that need other executions, because the worker must keep claiming those executions.
        """
        for run in self._runs:
            waitlist = run.places.waitlist
            has_waitlist = waitlist.waiters and waitlist.in_use + len(waitlist.waiters) > 1
            if (has_waitlist or run.count_unbegun()) and not run.needs_others:
                yield run

    def review_soon(self) -> None:
        """Look for surplus executions from now on, as long as any step waits."""
        if not self._is_review_due:
            self._is_review_due = True
            asyncio.get_running_loop().call_later(REVIEW_S, self._review, context=Context())  # not that of a step

    def _review(self) -> None:
        self._is_review_due = False
        surplus = set(self._choose_surplus(asyncio.get_running_loop().time() - REVIEW_S))
        for run in self._runs:
            run.set_surplus(run in surplus)
            if run.places.waitlist.waiters:
                self.review_soon()

    def _choose_surplus(self, begun_by: float) -> Iterator[Run]:
        """Yield the fan-outs that wait behind many steps of the same priority, workflow and group.

        A fan-out that was claimed for a free place also yields to other workflows and groups, because the worker
        couldn't know its size. If no other worker takes the fan-out, this worker claims it again and keeps it.
        """
        ahead = Counter[object]()
        for run in sorted(self._list_fan_outs(), key=lambda run: run.backlog_since):
            waitlist, head = run.places.waitlist, run.head
            level, kind = waitlist.priority, (waitlist.priority, head.namespace, head.workflow_key, head.group)
            is_behind = ahead[kind if run.places.is_invited else level] >= SURPLUS_ROUNDS * self._places
            is_worth_replay = run.count_backlog() >= SURPLUS_STEPS_MIN and run.backlog_since <= begun_by
            if is_behind and is_worth_replay and run.can_leave():
                yield run
            else:
                ahead.update(dict.fromkeys((level, kind), run.count_backlog()))
