"""Short children begin on their parent's worker, and a wrong guess costs two seconds (ADR 27)."""
# ruff: noqa: D103 - workflows, steps and tests are named by what they do

import asyncio
from contextlib import asynccontextmanager, suppress
from contextvars import ContextVar
from functools import partial, wraps

import pytest

import loom
from loom.kernel import calls as c
from loom.testing import Loom, run_virtually
from loom.worker.run.local_children import STAY_S, ChildHost, LocalChildren
from loom.worker.run.run import Run
from loom.worker.run.waits import Waits
from loom.worker.runner import Worker
from tests.fixtures.mutants.rewriting import rewrite

SHORT, SLOW = 0.01, 30
CALLER = ContextVar("caller", default=None)


@loom.step
async def work(seconds: float) -> float:
    if seconds < 0:
        raise loom.Fatal("negative")
    await asyncio.sleep(seconds)
    return seconds


@loom.workflow
async def child(ctx, seconds: float, how: str = "") -> float:
    if how == "sleep":
        await ctx.sleep(0.1)
    if how == "continue":
        ctx.continue_as_new(seconds)
    return await work(seconds)


@loom.workflow
async def parent(ctx, seconds: list[float], how: str = "", rounds: int = 1):
    if how == "leave":
        await ctx.start_child(child.options(on_parent_close="abandon"), *seconds)
        return None
    if how == "late":
        late = await ctx.start_child(child, -1)
        await work(5)
        return await late
    if how == "cleanup":
        with suppress(asyncio.CancelledError):
            await ctx.run_child(child, SHORT)
            await ctx.sleep(SLOW)
        await work(SHORT)
    if how == "timer":
        asyncio.ensure_future(ctx.sleep(SLOW))  # noqa: RUF006
    for _ in range(rounds):
        children = [ctx.run_child(child, each, how) for each in seconds]
        results = await ctx.gather(*children, policy="any" if how == "any" else "all")
    return results


def now():
    return asyncio.get_running_loop().time()


class Host:
    """The store of the worker under test. It notes the calls, and can delay quiet ends and other responses."""

    def __init__(self, env):
        self.env, self.calls, self.quiet_s, self.delays_s, self.contexts = env, [], 0, {}, set()

    async def ask(self, call):
        if getattr(call, "quiet", False):
            self.contexts.add(CALLER.get())
            await asyncio.sleep(self.quiet_s)
        if isinstance(call, c.StartChildren):
            CALLER.set("parent")
        self.calls.append(call)
        answer = await self.env.memory.ask(call)
        await asyncio.sleep(self.delays_s.get(type(call), 0))
        return answer

    def count(self, kind, member="namespace"):
        return sum(isinstance(call, kind) and bool(getattr(call, member)) for call in self.calls)

    async def start(self, *arguments):
        """Start a parent, and wait until it has started its children."""
        self.calls.clear()
        execution = await self.env.client.start(parent, *arguments)
        while not self.count(c.StartChildren):  # noqa: ASYNC110 - the time is virtual
            await asyncio.sleep(0.001)
        return execution

    async def run(self, *arguments):
        return await (await self.start(*arguments)).result(timeout=1000)


@asynccontextmanager
async def open_host(**options):
    """Run a worker that has seen a short child."""
    async with Loom() as env:
        host = Host(env)
        host.worker = env.work(parent, child, store=host, **options)
        await host.run([SHORT])
        assert not host.count(c.StartChildren, "claim")
        yield host


def virtually(test):
    @wraps(test)
    def run(*arguments, **named):
        run_virtually(partial(test, *arguments, **named))

    return run


@virtually
async def test_a_parent_of_short_children_neither_parks_nor_reads():
    async with open_host() as host:
        assert await host.run([0.01, 0.02, 0.015]) == [0.01, 0.02, 0.015]

        assert not host.count(c.Park | c.Query)
        assert (host.count(c.Append), host.count(c.Append, "quiet")) == (3 * 2 + 1, 3)
        assert host.contexts == {None}


@pytest.mark.parametrize("last", [([0.2],), ([SHORT], "sleep")], ids=["slow", "parked"])
@virtually
async def test_the_last_child_decides_whether_the_next_are_local(last):
    async with open_host() as host:
        await host.run(*last)

        for claims in (0, 1):
            await host.run([SHORT])
            assert host.count(c.StartChildren, "claim") == claims


@pytest.mark.parametrize(("concurrency", "most"), [(3, 3), (100, 16)])
@virtually
async def test_a_parent_has_few_local_children(concurrency, most):
    async with open_host(concurrency=concurrency) as host:
        for children in (most, most + 1):
            await host.run([SHORT] * children)
            assert host.count(c.StartChildren, "claim") == (children == most)


@virtually
async def test_after_a_wrong_guess_the_parent_parks_and_the_children_spread():
    async with open_host(concurrency=3) as host:
        for id in "ab":
            await host.env.client.start(child.options(id=id), 10 * SLOW)
        execution, began_at = await host.start([SLOW] * 3), now()
        host.env.work(parent, child)

        assert await execution.result() == [SLOW] * 3
        assert SLOW + STAY_S - 1 < now() - began_at < SLOW + STAY_S + 1
        assert host.count(c.Park) > 0 == host.count(c.Append, "quiet") == host.count(c.PutTranscript)


@virtually
async def test_a_parent_stays_only_for_a_moment():
    async with open_host() as host:
        await host.start([SLOW])
        await asyncio.sleep(STAY_S + 0.1)

        assert host.count(c.Park) == 1


@virtually
async def test_a_race_does_not_wait_for_its_slow_loser():
    async with open_host() as host:
        began_at = now()
        await host.run([SLOW, SHORT], "any")

        assert now() - began_at < 0.5


@pytest.mark.parametrize("how", ["timer", "sleep", "continue"])
@virtually
async def test_a_parent_parks_at_once_unless_it_only_awaits_local_children(how):
    async with open_host() as host:
        began_at, host.delays_s[c.Park] = now(), 5 * SHORT

        assert await host.run([SHORT], how) == [SHORT]
        assert host.count(c.Park) > 0 == host.count(c.Append, "quiet")
        assert now() - began_at < 1


@virtually
async def test_a_parent_does_not_park_before_an_end_without_a_hint():
    async with open_host() as host:
        host.quiet_s = 2 * STAY_S

        assert await host.run([SHORT]) == [SHORT]
        assert not host.count(c.Park)


@virtually
async def test_a_child_that_outlives_the_run_of_its_parent_has_a_hint():
    async with open_host() as host:
        await host.run([SHORT], "leave")
        await asyncio.sleep(1)

        assert (host.count(c.StartChildren, "claim"), host.count(c.Append, "quiet")) == (1, 0)


@virtually
async def test_a_loop_of_children_starves_nobody_and_obeys_a_pause_and_a_cancel():
    async with open_host(concurrency=1) as host:
        client, execution = host.env.client, await host.start([0.04], "", 10_000)
        assert await (await client.start(child, SHORT)).result(timeout=0.5) == SHORT

        await client.pause_queue("default")
        await asyncio.sleep(0.1)
        host.calls.clear()
        await asyncio.sleep(0.2)
        assert not host.count(c.Append)

        await client.resume_queue("default")
        await asyncio.sleep(0.2)
        await execution.cancel()
        await asyncio.sleep(1)
        assert (await client.get(execution.id)).status == "cancelled"


@virtually
async def test_a_worker_that_stops_releases_the_children_without_a_place():
    async with open_host(concurrency=3) as host:
        for id in "ab":
            await host.env.client.start(child.options(id=id), 0.5)
        execution = await host.start([0.5] * 3)

        await host.env.stop(host.worker)
        host.env.work(parent, child)

        assert await execution.result(timeout=1) == [0.5] * 3


@virtually
async def test_a_claim_waits_for_the_place_that_a_local_child_has_just_taken():
    async with open_host(concurrency=2) as host:
        host.delays_s[c.ClaimRunnable] = 0.003
        await host.start([0.04, 0.04], "", 50)

        for _ in range(10):
            await (await host.env.client.start(child, SHORT)).result(timeout=0.5)
        assert not host.count(c.Release)


@virtually
async def test_a_cleanup_parks_so_that_its_deadline_stands_still():
    async with open_host() as host:
        execution = await host.start([SLOW], "cleanup")
        await asyncio.sleep(0.1)
        host.calls.clear()

        await execution.cancel()
        await asyncio.sleep(0.1)

        assert (host.count(c.StartChildren, "claim"), host.count(c.Park)) == (1, 1)


@virtually
async def test_a_parent_waits_for_the_rerun_of_a_child_whose_end_it_has_seen():
    async with open_host() as host:
        client, execution = host.env.client, await host.start([], "late")
        await asyncio.sleep(1)
        (failed,) = (call.execution_id for call in host.calls if getattr(call, "quiet", False))

        await client.pause_queue("default")
        await client.rerun(failed)
        await asyncio.sleep(5)

        assert (await client.get(execution.id)).status == "parked"


RERUN = test_a_parent_waits_for_the_rerun_of_a_child_whose_end_it_has_seen
TAKEN = test_a_claim_waits_for_the_place_that_a_local_child_has_just_taken
WRONG_GUESS = test_after_a_wrong_guess_the_parent_parks_and_the_children_spread
SHORT_ONES = test_a_parent_of_short_children_neither_parks_nor_reads
LAST = partial(partial, test_the_last_child_decides_whether_the_next_are_local)
PARKS = partial(partial, test_a_parent_parks_at_once_unless_it_only_awaits_local_children)
MUTANTS = [
    (ChildHost, "leave", "steps_s < SHORT_S", "True", LAST(([0.2],))),
    (ChildHost, "leave", "child.last_seq == 1", "True", LAST(([SHORT], "sleep"))),
    (ChildHost, "choose_terms", "> room", "> 99", partial(test_a_parent_has_few_local_children, 3, 3)),
    (LocalChildren, "_add", "STAY_S", "99", test_a_parent_stays_only_for_a_moment),
    (LocalChildren, "count_stay_s", "is_listening = False", "is_listening = True", PARKS("timer")),
    (LocalChildren, "count_stay_s", "not has_other_waits", "True", PARKS("timer")),
    (LocalChildren, "count_stay_s", "self.cover_waits", "True", PARKS("continue")),
    (LocalChildren, "count_stay_s", "math.inf", "0", test_a_parent_does_not_park_before_an_end_without_a_hint),
    (LocalChildren, "remove", "GATHER_S", "99", test_a_race_does_not_wait_for_its_slow_loser),
    (LocalChildren, "remove", "GATHER_S", "0", SHORT_ONES),
    (Run, "execute", "is_listening = False", "is_used", test_a_child_that_outlives_the_run_of_its_parent_has_a_hint),
    (Waits, "count_stay_s", "put_off(STAY_S)", "put_off(0)", WRONG_GUESS),
    (LocalChildren, "count_stay_s", "is None", "!= 0", test_a_cleanup_parks_so_that_its_deadline_stands_still),
    (Waits, "_consume_local", "IllegalTransition", "()", RERUN),
    (Worker, "_claim_for_free_places", "runtime.host.is_busy", "False", TAKEN),
    (Worker, "_dispatch_with_place", "STAY_S", "None", WRONG_GUESS),
    (Worker, "_make_runtime", "context.run", "copy_context().run", SHORT_ONES),
]


@pytest.mark.exhaustive(every=17)
@pytest.mark.parametrize("mutant", MUTANTS, ids=lambda mutant: f"{mutant[1]} without {mutant[2]}")
def test_each_guard_is_needed(mutant):
    *change, test = mutant

    with rewrite(*change), pytest.raises(AssertionError):
        test()
