"""A subscription in a group: a member that is watched, and replaced if it stops working."""

from __future__ import annotations

import asyncio
import logging
import math
import time
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import replace
from random import Random
from typing import NoReturn

from aiokafka.errors import KafkaError
from tenacity import RetryCallState

from loom import metrics
from loom.errors import StoreUnavailable
from loom_servicekit.background.retries import Stopped, back_off
from loom_servicekit.background.waiting import wait_for_event
from loom_servicekit.bus.kafka.admin import admin_of
from loom_servicekit.bus.kafka.dead_letters import DeadLetters
from loom_servicekit.bus.kafka.faults import DENIED, GRANT
from loom_servicekit.bus.kafka.groups import count_free
from loom_servicekit.bus.kafka.member import Member
from loom_servicekit.bus.kafka.topics import TopicsCheck
from loom_servicekit.bus.kafka.watchdog import REBUILDS_MAX, Rebuilds, is_long_unassigned, why_rebuild
from loom_servicekit.bus.key_queues import KeyQueues
from loom_servicekit.bus.port import Handler
from loom_servicekit.bus.settings import KafkaSettings

log = logging.getLogger(__name__)

WATCH_EVERY_S = 1.0
START_CAP_MS = 5_000
QUEUES_STOP_MS = 1_000
FIRST_JOIN_S = 10.0
"""A new process is unready for at most this long while it joins its group, so a rollout never empties the group."""

EXPECTED = (KafkaError, OSError, TimeoutError)


def end_process(reason: str) -> NoReturn:
    """Exit with code 1. Where replacing the consumer didn't help, a restart by Kubernetes may."""
    log.critical("%s", reason)
    raise SystemExit(1)


class GroupSubscription:
    """A subscription that joins its group in the background, as often as needed, and drains before it leaves."""

    def __init__(
        self,
        settings: KafkaSettings,
        service: str,
        *,
        topics: Collection[str],
        handler: Handler,
        group: str,
        coalesce: bool,
        check: TopicsCheck,
        dead_letters: DeadLetters,
        rng: Random | None = None,
        exhausted: Callable[[str], object] = end_process,
    ) -> None:
        self._settings = settings
        self._service = service
        self._names = frozenset(topics)
        self._topics = frozenset(settings.topic_prefix + topic for topic in topics)
        self._group = settings.topic_prefix + group
        self._check = check
        self._dead_letters = dead_letters
        self._rng = rng or Random()
        self._exhausted = exhausted
        self._queues = KeyQueues(handler, name=group, coalesce=coalesce, rng=self._rng)
        self._stopping = asyncio.Event()
        self._rebuilds = Rebuilds()
        self._joining_until = time.monotonic() + FIRST_JOIN_S
        self._trouble: str | None = None
        self._task = asyncio.create_task(self._run(), name=f"{group} consumer")

    async def stop(self) -> None:
        self._stopping.set()
        await self._task
        await self._queues.stop(QUEUES_STOP_MS)

    def why_unready(self) -> str | None:
        """Return a reason while the handler can't reach the store. Faults of Kafka don't count: sweeps replace it."""
        if time.monotonic() < self._joining_until:
            return f"{self._group}: not in its group yet"
        return self._queues.why_unready()

    async def _run(self) -> None:
        with suppress(Stopped):
            while not self._stopping.is_set():
                async for attempt in back_off(self._stopping, self._rng, cap_ms=START_CAP_MS):
                    with attempt:  # an error of any kind is retried: without a consumer nothing is read
                        await self._run_member(attempt.retry_state)

    async def _run_member(self, state: RetryCallState) -> None:
        """Run one member until it must be replaced or the subscription stops. Closes it before raising its error."""
        member: Member | None = None
        try:
            member = self._new_member()
            await self._join(member)
            state.attempt_number = 1  # the next failure is the first of its outage
            await self._live(member)
        except Exception as error:
            self._joining_until = -math.inf
            self._report(error)
            if member is not None:
                await member.close(drain=False)
            raise

    async def _join(self, member: Member) -> None:
        """Start the member, unless the subscription stops.

        Raises what `Member.start` does, StoreUnavailable for a missing topic, TimeoutError if the subscription stops.
        """
        joining = asyncio.create_task(self._start(member))
        stopping = asyncio.create_task(self._stopping.wait())
        try:
            await asyncio.wait({joining, stopping}, return_when=asyncio.FIRST_COMPLETED)
            if not joining.done():
                raise TimeoutError("stopping")
            await joining
        finally:
            for task in (joining, stopping):
                task.cancel()
            await asyncio.gather(joining, stopping, return_exceptions=True)

    async def _start(self, member: Member) -> None:
        missing = self._names - await self._check.find_topics()
        if missing:  # its `start` would block for 40 s (kafka rule 8)
            raise StoreUnavailable(f"missing topics: {', '.join(sorted(missing))}")
        await member.start()

    async def _live(self, member: Member) -> None:
        self._trouble = None
        self._joining_until = -math.inf
        reason = await self._watch(member)
        await member.close(drain=reason is None)
        if reason is not None:
            log.error("%s: replacing the consumer: %s", self._group, reason)
            metrics.CONSUMER_REBUILT.add()
            if self._rebuilds.is_one_too_many(time.monotonic()):
                self._exhausted(
                    f"{self._group}: exiting, the consumer was replaced {REBUILDS_MAX} times and still fails: {reason}"
                )

    async def _watch(self, member: Member) -> str | None:
        """Return why the member must be replaced, or None once the subscription stops."""
        session_s, rebalance_s = self._settings.session_ms / 1000, self._settings.rebalance_ms / 1000
        asked_at = float("-inf")
        while not self._stopping.is_set():
            await wait_for_event(self._stopping, round(WATCH_EVERY_S * 1000))
            health = member.health()
            for topic, records in member.lag().items():
                metrics.CONSUMER_LAG.set(records, topic=topic.removeprefix(self._settings.topic_prefix))
            if (
                not health.starved
                and is_long_unassigned(health, session_s=session_s)
                and health.now - asked_at > session_s
            ):
                asked_at = health.now
                health = replace(health, starved=await self._has_free_partitions())
            if reason := why_rebuild(health, session_s=session_s, rebalance_s=rebalance_s):
                return reason
        return None

    async def _has_free_partitions(self) -> bool:
        """Ask the coordinator whether partitions are free. Return False if it can't be reached."""
        try:
            async with admin_of(self._settings, self._service) as admin:
                return await count_free(admin, self._group, self._topics) > 0
        except StoreUnavailable:
            return False

    def _new_member(self) -> Member:
        return Member(
            self._settings,
            self._service,
            topics=self._topics,
            group=self._group,
            queues=self._queues,
            dead_letters=self._dead_letters,
        )

    def _report(self, error: Exception) -> None:
        """Log why the consumer isn't in its group, once for each reason in a row."""
        trouble = f"{error!r}: {GRANT}" if isinstance(error, DENIED) else repr(error)
        if trouble != self._trouble:
            known = isinstance(error, (*EXPECTED, StoreUnavailable))
            log.warning("%s: not in its group: %s", self._group, trouble, exc_info=None if known else error)
        self._trouble = trouble
