import asyncio
import logging
from collections.abc import Callable
from random import Random

import pytest

from loom.errors import StoreUnavailable
from loom.testing import run_virtually
from loom_servicekit.background.loops import Loop
from loom_servicekit.background.waiting import wait_for_event


class Steps:
    """A step with a script: each round returns or raises the next item, and None after the last one."""

    def __init__(self, *script: int | Exception | None) -> None:
        self.script = list(script)
        self.pauses: list[int] = []
        self.reasons: list[str | None] = []
        self.hold = asyncio.Event()
        self.hold.set()

    async def step(self) -> int | None:
        await self.hold.wait()
        outcome = self.script.pop(0) if self.script else None
        if isinstance(outcome, Exception):
            raise outcome
        return outcome

    async def pause(self, event: asyncio.Event, ms: int) -> None:
        """Return at once while the script lasts, then wait for the event."""
        self.pauses.append(ms)
        self.reasons.append(self.why_unready())
        if self.script:
            await asyncio.sleep(0)
        else:
            await event.wait()

    def loop(self, every_ms: int = 1_000, first_ms: int = 0) -> Loop:
        loop = Loop("test", self.step, every_ms=every_ms, first_ms=first_ms, rng=Random(1), waiter=self.pause)
        self.why_unready = loop.why_unready
        return loop


async def run(steps: Steps, rounds: int) -> Loop:
    """Start a loop and return it after this many rounds."""
    loop = steps.loop()
    await loop.start()
    await loop.wait_for_rounds(rounds)
    return loop


async def test_loop_pauses_vary_by_a_tenth() -> None:
    """Otherwise ten replicas that started together would query the store together forever."""
    steps = Steps(*[None] * 50)
    loop = await run(steps, 50)
    await loop.stop()

    assert all(900 <= ms <= 1_100 for ms in steps.pauses)
    assert len(set(steps.pauses)) > 20


async def test_the_first_round_can_wait() -> None:
    """Work that nobody waits for then leaves the start of a process to its backlog."""
    steps = Steps(7)
    loop = steps.loop(first_ms=300)

    await loop.start()
    await loop.wait_for_rounds(1)
    await loop.stop()

    assert steps.pauses == [300, 7]


async def test_a_step_can_set_the_pause_before_the_next_round() -> None:
    """0 means that there is more to do at once."""
    steps = Steps(0, 0, 70)
    loop = await run(steps, 3)
    await loop.stop()

    assert steps.pauses == [70]


async def test_waking_a_loop_starts_a_round_even_during_another_one() -> None:
    """The relay is woken after each commit."""
    steps = Steps()
    loop = await run(steps, 1)
    loop.wake()
    await loop.wait_for_rounds(2)

    steps.hold.clear()
    loop.wake()
    await asyncio.sleep(0)
    loop.wake()
    steps.hold.set()
    await loop.wait_for_rounds(3)
    await loop.stop()

    assert loop.rounds >= 3


async def test_stopping_a_loop_waits_for_the_current_round() -> None:
    """No other round begins."""
    steps = Steps(0, 0, 0)
    steps.hold.clear()
    loop = steps.loop()
    await loop.start()
    await asyncio.sleep(0)

    stopping = asyncio.create_task(loop.stop())
    await asyncio.sleep(0)
    assert not stopping.done()
    steps.hold.set()
    await stopping

    assert loop.rounds == 1


async def test_a_loop_that_never_started_can_be_stopped() -> None:
    """A service whose start failed halfway is stopped too."""
    await Steps().loop().stop()


async def test_a_failing_loop_backs_off_and_logs_only_the_first_failure(caplog: pytest.LogCaptureFixture) -> None:
    """Pauses have full jitter up to 30 s. The end of the failure is logged too. After three in a row the service is
    unready.
    """
    steps = Steps(*[StoreUnavailable("down")] * 12, None)
    with caplog.at_level(logging.INFO):
        loop = await run(steps, 13)
    await loop.stop()

    assert [record.levelname for record in caplog.records] == ["WARNING", "INFO"]
    assert [reason is None for reason in steps.reasons] == [True] * 2 + [False] * 10 + [True]
    assert "down" in str(steps.reasons[11])
    assert max(steps.pauses[:2]) <= 1_000 + 800
    assert 10_000 < max(steps.pauses) <= 31_000


async def test_one_failed_round_does_not_make_a_service_unready() -> None:
    """A single lost connection is no reason to take a replica out of service."""
    steps = Steps(*[StoreUnavailable("down"), None] * 5)
    loop = await run(steps, 10)
    await loop.stop()

    assert set(steps.reasons) == {None}


async def test_waking_a_failing_loop_does_not_shorten_its_pause() -> None:
    """I37: commits continue while the broker is down, and the relay must not retry at every one."""
    waited: list[str] = []
    steps = Steps(StoreUnavailable("down"), None)
    loop = steps.loop()

    async def note(event: asyncio.Event, ms: int) -> None:
        loop.wake()
        waited.append("woken" if event.is_set() else "waits")
        await asyncio.sleep(0)

    loop._waiter = note
    await loop.start()
    await loop.wait_for_rounds(2)
    await loop.stop()

    assert waited[:2] == ["waits", "woken"]


@pytest.mark.parametrize("ring", [lambda event: event.set(), lambda event: None])
def test_pause_returns_when_its_event_is_set_or_its_time_is_over(ring: Callable[[asyncio.Event], None]) -> None:
    """The real pause of 5 seconds, on virtual time. The event may be set after 2."""

    async def scenario() -> None:
        event, loop = asyncio.Event(), asyncio.get_running_loop()
        began = loop.time()
        loop.call_later(2, ring, event)

        await wait_for_event(event, 5_000)

        assert loop.time() - began == pytest.approx(2 if event.is_set() else 5)

    run_virtually(scenario)


async def test_a_rare_loop_retries_soon_until_its_first_success():
    """A service that starts before the event store must not wait a whole round for its first sweep."""
    steps = Steps(StoreUnavailable("down"), StoreUnavailable("down"), None, StoreUnavailable("down"))
    loop = steps.loop(every_ms=60_000)

    await loop.start()
    await loop.wait_for_rounds(4)
    await loop.stop()

    assert max(steps.pauses[:2]) < 2_000
    assert min(steps.pauses[2:4]) >= 30_000
