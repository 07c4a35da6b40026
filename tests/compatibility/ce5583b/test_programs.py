"""The programs of ce5583b run. Those in programs/ are copies of its README, docs/workflows.md and examples."""

import asyncio
import inspect
import linecache
import re
import runpy
from contextlib import contextmanager
from pathlib import Path

import pytest

import loom
from loom import old_spellings
from loom.kernel import calls as c
from loom.testing import Loom, run_virtually
from loom.wire import old_spellings as of_wire
from tests.fixtures import forking
from tests.fixtures.cli.processes import LOOM, environ, loom_dev
from tests.fixtures.paths import ROOT

PROGRAMS = Path(__file__).parent / "programs"


@contextmanager
def old_spelling(*advice, path=__file__):
    """Expect warnings with all of this advice, each at a line of `path` that has the old name."""
    with pytest.warns(DeprecationWarning, match="is an old spelling of Loom") as warned:
        yield
    for each in warned:
        name = re.match(r"[\w.]+", str(each.message))[0].rpartition(".")[2].replace("start_child", "_child")
        assert each.filename == str(path)
        assert name in linecache.getline(each.filename, each.lineno)
    assert [new for new in advice if not any(f"write {new}" in str(each.message) for each in warned)] == []


def run(test, *workflows):
    """Return the result of `test`, which gets a Loom with a worker for these workflows."""

    async def main():
        async with Loom() as env:
            env.work(*workflows)
            return await test(env)

    return run_virtually(main)


def run_program(name, workflow, *args, messages=()):
    """Return the result of a workflow in an old program."""
    found = runpy.run_path(str(PROGRAMS / f"{name}.py"))

    async def test(env):
        execution = await env.client.start(workflow, *args)
        for message, payload, key in messages:
            await execution.send(message, payload, key=key)
        return await execution.result()

    return run(test, *(each for each in found.values() if repr(each).startswith("<workflow ")))


APPROVED = [("approval", {"by": "grace", "granted": True}, "trip")]
PAID = [*[("paid", 2, None)] * 101, ("paid", None, None)]


@pytest.mark.parametrize(
    ("name", "start", "messages", "result", "advice"),
    [
        ("readme", ("hello", "Ada"), (), "Hello, Ada!", "step(...) with @loom.step(name=...)"),
        ("new_hello", ("hello", "Ada"), (), "Hello, Ada!", "step(...)"),
        ("workflows_md", ("order", "17", 5), (), "receipt", "step(...)"),
        ("hello", ("hello",), (), "Hello, world!", "step(...)"),
        ("approvals", ("purchase", "trip", 1250), APPROVED, "trip booked for 1250", "ctx.receive"),
        ("approvals", ("purchase", "trip", 1250), (), "nobody decided on trip", "loom.MessageTimeout"),
        ("fan_out", ("count_all", ["to be", "or not to", ""]), (), {"words": 5, "failed": 1}, "step(...)"),
        ("ledger", ("ledger",), PAID, 202, "ctx.receive"),
    ],
)
def test_old_program_runs_with_a_warning(name, start, messages, result, advice):
    """It has the result that its page promised."""
    with old_spelling(advice, path=PROGRAMS / f"{name}.py"):
        assert run_program(name, *start, messages=messages) == result


def test_old_example_of_orders_runs(monkeypatch):
    """Its step gets the context as an argument, and reads the idempotency key from it."""
    monkeypatch.setattr("random.random", iter([0, 0, 1]).__next__)  # the warehouse answers the third time

    with old_spelling("loom.this_step().idempotency_key", path=PROGRAMS / "orders.py"):
        receipt = run_program("orders", "order", {"id": "ord-17", "item": "loom", "cents": 1900})

    assert re.fullmatch(r"charged 1900 under order-\w+@\d+/\d+", receipt)


def test_loom_run_prints_the_warning(tmp_path):
    """Python would hide it, because the file isn't `__main__`. The command is that of the example's docstring."""
    with loom_dev(tmp_path) as (_, started):
        command = [*LOOM, "run", PROGRAMS / "hello.py", "ada", "--start"]
        done = forking.run(command, env=environ(LOOM_URL=started["url"]), capture_output=True, text=True)

    assert (done.returncode, "Hello, ada!" in done.stdout) == (0, True)
    assert "hello.py:18: DeprecationWarning: ctx.step(step, ...) is an old spelling of Loom: write" in done.stderr


@loom.workflow
async def echo(ctx, value=None):
    """Return the argument."""
    return value


@loom.workflow
async def lookup(ctx, id, key="k"):
    """Return the parameters, whose names are also options."""
    return [id, key]


def test_old_form_of_a_step_is_tried_once_unless_it_has_a_policy():
    """A single attempt was the default. A step that isn't idempotent must not run five times now."""
    attempts = []

    def fail(name):
        attempts.append(name)
        raise OSError

    default, twice = loom.step(fail), loom.step(retry=loom.Retry(2))(fail)

    @loom.workflow
    async def tries(ctx):
        await ctx.gather(ctx.step(fail, "plain"), ctx.step(default, "default"), on_error="collect")
        await ctx.gather(ctx.step("named", twice, name="twice"), on_error="collect")

    async def test(env):
        await (await env.client.start(tries)).result()

    with old_spelling("ctx.step(name, function, ...), and give the step retry=None"):
        run(test, tries)

    assert sorted(attempts) == ["default", "plain", "twice", "twice"]


def test_step_reads_its_fence_and_ending():
    """The values are today's, but a timeout is still called `time-out`."""
    seen = []

    @loom.workflow
    async def looks(ctx):
        @loom.step(retry=None, timeout=1)
        async def look():
            seen.append((ctx.fence == loom.this_step().fence, loom.step_ending()))
            try:
                await asyncio.sleep(2)
            finally:
                seen.append(loom.step_ending())

        await ctx.gather(look(), on_error="collect")

    async def test(env):
        await (await env.client.start(looks)).result()

    with old_spelling("loom.this_step().fence", "loom.this_step().ending"):
        run(test, looks)

    assert seen == [(True, None), "time-out"]


def test_options_of_children_are_keywords():
    """They reach the edges, for workflows and for names."""

    @loom.workflow
    async def parent(ctx):
        await ctx.attach("other", key="a", close="terminate")
        await ctx.start_child("echo", 1, key="b", close="abandon")
        return await ctx.run_child(echo, key="c", scope="run", queue=None, delay=1, timeout=60)

    async def test(env):
        await env.client.start(echo.options(id="other"))
        await (await env.client.start(parent.options(id="parent"))).result()
        return (await env.memory.ask(c.ReadChildren(namespace="default", execution_id="parent"))).items

    with old_spelling("ctx.attach(on_parent_close=", "ctx.start_child(workflow.options(key=..., on_parent_close=...))"):
        edges = run(test, parent, echo)

    assert [(edge.child_key, edge.on_parent_close, edge.scope) for edge in edges] == [
        ("a", "terminate", "chain"),
        ("b", "abandon", "chain"),
        ("c", "cancel", "run"),
    ]


def test_options_of_a_start_are_keywords():
    """A parameter with the name of an option is no obstacle if it is passed by position."""

    async def test(env):
        first = await env.client.start(lookup, 7, id="one", idempotency_key="once")
        again = await env.client.start("lookup", 7, id="one", if_exists="return")
        await env.client.send("two", "paid", start=echo, args=(2,), queue="other")
        return first.id, again.created, await first.result(), (await env.client.get("two")).queue

    with old_spelling("client.start(workflow.options(id=..., key=...))", "client.send(start=workflow.options(queue="):
        assert run(test, echo, lookup) == ("one", False, [7, "k"], "other")


def test_keywords_that_can_be_arguments_are_arguments():
    """Today's programs keep their meaning, and get no warning. A missing argument is still an error."""

    async def test(env):
        with pytest.raises(TypeError, match="missing a required argument: 'id'"):
            await env.client.start(lookup, queue="other")
        return [await (await env.client.start(each, id=7)).result() for each in (lookup, "lookup")]

    assert run(test, lookup) == [[7, "k"], [7, "k"]]


def test_old_names_of_the_package_work():
    """They are the same objects as today's."""
    with old_spelling("loom.errors.OwnershipLost", "loom.errors.MessageTimeout", "retry.non_retryable"):
        from loom import EventTimeout

        assert EventTimeout is loom.errors.EventTimeout is loom.MessageTimeout
        assert loom.OwnershipLost is loom.errors.OwnershipLost
        assert loom.Retry(give_up_on=(KeyError,)).give_up_on == (KeyError,)
        loom.Worker(Loom().memory, [echo], threads=4)


def test_both_spellings_at_once_are_an_error():
    """Loom doesn't guess which one is meant."""

    async def test(env):
        await env.client.start(echo.options(key="a"), idempotency_key="b")

    with pytest.raises(TypeError, match="key is given both in options"):
        run(test, echo)
    with pytest.raises(TypeError, match="give_up_on is the old spelling of non_retryable, and both are given"):
        loom.Retry(give_up_on=(), non_retryable=())


def test_old_spellings_are_hidden():
    """Completion and signatures show today's names, and other unknown names fail as always."""
    shown = [*dir(loom), *dir(loom.errors), *dir(loom.Context), *inspect.signature(loom.Context.attach).parameters]

    assert {"EventTimeout", "step_ending", "wait_event", "fence", "close"}.isdisjoint(shown)
    assert inspect.iscoroutinefunction(loom.Client.start)
    assert not hasattr(loom, "unknown")
    with pytest.raises(AttributeError, match="'Retry' object has no attribute 'unknown'"):
        _ = loom.Retry().unknown


def test_upgrade_page_lists_every_old_spelling():
    """Its table equals those of the two modules."""
    page = (
        (ROOT / "docs" / "reference" / "upgrading-early-releases.md")
        .read_text("utf-8")
        .partition("### Old spellings")[2]
        .partition("\n#")[0]
    )
    tables = (old_spellings.PYTHON, old_spellings.OPTIONS, of_wire.MEMBERS, of_wire.ROUTES, of_wire.SETTINGS)

    listed = re.findall(r"^\| [^|]+ \| `(.+)` \| `(.+)` \|$", page, re.MULTILINE)

    assert listed == [pair for table in tables for pair in table.items()]
