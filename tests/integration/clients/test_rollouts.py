"""A rollout as its operator and its callers meet it: the command, the routes for clients, and real workers."""

import io

import loom
from loom.kernel import calls as c
from loom.kernel.rollouts import queries
from loom.kernel.schedules.rows import WriteSchedule
from loom.kernel.store.digests import is_in_share
from loom.stores.memory import MemoryEventStore
from loom.worker.process.schedules import declare_schedules, list_declared
from loom_cli.commands import rollout
from loom_cli.frame.command import connect
from loom_cli.running import run
from loom_conformance import Subject
from loom_conformance.harness import WORKFLOW, Harness
from loom_conformance.reruns import start_failed
from loom_conformance.waits import operator
from loom_event_store.storage.schedules import schedule_row
from tests.fixtures.front_door import open_door, url_of
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.waiting import until

GREET = {"namespace": "default", "queue": "default", "workflow": "greet"}


@loom.workflow(version="1")
async def greet(ctx, name: str) -> str:
    """Greet somebody."""
    return f"Hello, {name}"


@loom.workflow(name="greet", version="2")
async def greet_all(ctx, names: list[str]) -> str:
    """Greet everybody."""
    return f"Hello, {' and '.join(names)}"


async def command(http, line):
    """Return all that the command prints, with single spaces."""
    out = io.StringIO()
    await run([*line.split(), "--url", url_of(http)], connect, out, out)
    return " ".join(out.getvalue().split())


async def await_schemas(http, count):
    """Wait until this many versions are listed with a schema."""

    async def look():
        return sum("input_schema" in item for item in (await http.get("/workflows")).json()["items"]) == count

    await until(look)


def test_a_share_has_its_size_and_keeps_its_ids_as_it_grows():
    """The next version tries other ids."""
    small, large, other = (
        {n for n in range(2000) if is_in_share(f"order-{n}", *share)} for share in (("2", 10), ("2", 50), ("3", 10))
    )

    assert 160 < len(small) < 240
    assert small < large
    assert len(small & other) < 40


async def test_arguments_are_checked_against_the_version_that_the_id_draws():
    """A repeat gets its execution after the rollback, although its arguments no longer fit."""
    ids = {is_in_share(f"g{n}", "2", 50): f"g{n}" for n in range(20)}
    async with open_door(greet, greet_all) as http:

        async def start(id, argument):
            path = f"/workflows/greet?wait=30s&id={id}"
            return (await http.post(path, json=[argument], headers={"Idempotency-Key": id})).json()

        await await_schemas(http, 2)
        assert "get greet@1, and 50% get greet@2" in await command(http, "rollout set greet@2 --percent 50")

        assert "don't match greet@2(names)" in (await start(ids[True], "Ada"))["detail"]
        assert "don't match greet@1(name)" in (await start(ids[False], ["Ada"]))["detail"]
        assert "don't match greet@2" in await command(http, "schedule set daily greet Ada --every 1d")
        assert (await start(ids[False], "Ada"))["result"] == "Hello, Ada"
        for _ in range(2):
            assert (await start(ids[True], ["Ada", "Bo"]))["result"] == "Hello, Ada and Bo"
            await command(http, "rollout back greet")


async def test_a_rollback_offers_the_move_and_the_old_worker_finishes():
    """Lists find the executions that stay."""
    async with open_door(greet) as http, loom.Client(url_of(http)) as client:
        await await_schemas(http, 1)
        assert "no worker of the queue default has greet@2" in await command(http, "rollout set greet@2")
        await command(http, "rollout set greet@2 --force")
        waiting = await client.start("greet", "Ada")
        unfit, pinned = [(await client.start(workflow, ["Ada"])).id for workflow in ("greet", greet_all)]
        left = {unfit, pinned}

        offer = await command(http, "rollout back greet")
        moved = await command(http, "rollout move greet")

        assert "loom rollout move greet" in offer
        assert "3 open on greet@2" in offer
        assert "loom rollout move greet" in await command(http, f"why {unfit}")
        assert "warning" not in offer
        assert f"1 moved to greet@1 1 not moved ({pinned}): the start has named the version" in moved
        assert f"1 not moved ({unfit}): the arguments" in moved
        assert await waiting.result() == "Hello, Ada"
        assert "nothing has changed" in await command(http, "rollout back greet")
        assert {head.execution_id async for head in client.list(workflow="greet@2")} == left
        assert {item["id"] for item in (await http.get("/executions:short?code_version=2")).json()["items"]} == left
        assert "2 0% 0 2 2 0 0 0 no: executions are open" in await command(http, "rollout show greet")
        assert waiting.id not in await command(http, "list --workflow greet@2")
        assert "the newest version" in await command(http, "rollout unset greet")


async def test_a_move_accounts_for_every_open_execution():
    """A worker that stops releases its last claims, which are then no longer pending."""
    async with open_door(greet) as http, loom.Client(url_of(http)) as client:
        harness = Harness(Subject("door", client.store), "e")
        place = f"--force -n {harness.namespace} --queue {harness.queue}"
        await (await harness.start_owned(code_version=None)).release()
        await harness.start_owned(execution_id="held", code_version=None)
        await harness.start_parked(operator("a bug"), execution_id="parked", code_version=None)
        await command(http, f"rollout set {WORKFLOW}@1 {place}")
        with rewrite_in_place(rollout._move, "LIVE", "[Status.PENDING]"):
            assert await command(http, f"rollout move {WORKFLOW} {place}") == f"0 moved to {WORKFLOW}@1"

        printed = await command(http, f"rollout move {WORKFLOW} {place}")

    assert f"1 moved to {WORKFLOW}@1 1 not moved (parked): the execution has begun 1 not moved (held): a" in printed
    assert f"loom replay FILE:{WORKFLOW}@1 --move" in printed


async def test_mistaken_commands_name_their_fix():
    """A second queue makes the name ambiguous."""
    expected = {
        "set greet": "write greet@VERSION",
        "set gret@1": "check the name",
        "set greet@1 --percent 0": "from 1 to 100",
        "back greet@1": "write greet",
        "move greet": "nobody has chosen",
        "set greet@1 --queue other --force": "get greet@1",
        "show greet": "default, other: pass --queue",
    }
    async with open_door(greet) as http:
        await await_schemas(http, 1)

        for words, text in expected.items():
            assert text in await command(http, f"rollout {words}")


async def test_no_version_can_be_retired_unless_all_open_executions_were_counted(monkeypatch):
    """The old version's execution lies behind the newer ones."""
    monkeypatch.setattr(queries, "COUNTED", 2)
    store = MemoryEventStore()
    poll = {"workflows": ("greet@1", "greet@2"), "max": 1, "grant_secret": "s" * 22, "owner": "w"}
    await store.ask(c.ClaimRunnable(namespace="default", queue="default", **poll))
    for key in ("greet@1", "greet", "greet"):
        await loom.Client(store).start(key)

    quick, thorough = [await store.ask(c.ReadRollout(**GREET, thorough=each)) for each in (False, True)]

    assert (quick.items[1].needed, quick.more) == ("not all open executions were counted", ("open", "pending"))
    assert (thorough.items[1].needed, thorough.more) == ("executions are open", ())


async def test_a_worker_with_two_versions_declares_the_schedule_of_the_current_one(monkeypatch):
    """Without a choice, the greatest version counts. No limit of a call separates the two."""
    monkeypatch.setattr(c, "DECLARATIONS_MAX", 2)

    async def body(ctx): ...

    keys = (("greet", 2), ("greet", 1), ("a", 1))
    workflows = [loom.workflow(name=name, version=str(n), schedule=loom.Every(60 * n))(body) for name, n in keys]
    store, seen = MemoryEventStore(), []
    for _ in range(2):
        await declare_schedules(store, "default", list_declared(workflows, "default"))
        shown = await store.ask(c.ReadSchedule(namespace="default", name="greet"))
        seen.append((shown.when, shown.schedule.revision))
        await store.ask(c.SetRollout(**GREET, code_version="1", force=True))

    assert seen == [("every 2m", 1), ("every 1m", 2)]


async def test_commands_for_many_executions_filter_by_version():
    """Each preview names the executions of one version only."""
    async with open_door(greet) as http, loom.Client(url_of(http)) as client:
        harness = Harness(Subject("door", client.store), "e")
        for version in "12":
            await harness.start_parked(operator("a bug"), execution_id=f"b.{version}", code_version=version)
            await start_failed(harness, execution_id=f"f.{version}", code_version=version)

        for words, id in {"resume --blocked --dry-run": "b", "cancel": "b", "rerun --failed": "f"}.items():
            printed = await command(http, f"{words} --json --workflow {WORKFLOW}@2 -n {harness.namespace}")

            assert (f"{id}.1" in printed, f"{id}.2" in printed) == (False, True), printed


async def test_a_stored_schedule_has_no_member_that_is_new():
    """An older store couldn't read it."""

    async def body(ctx): ...

    old = [loom.workflow(name="a", schedule=loom.Every(86_400))(body)]
    async with open_door() as http, loom.Client(url_of(http)) as client:
        items = tuple(list_declared(old, "default"))
        await client.store.ask(c.DeclareSchedules(namespace="default", items=items, running_ms=0))
        shown = await client.store.ask(c.ReadSchedule(namespace="default", name="a"))

    assert "follows_rollout" not in schedule_row(WriteSchedule(shown.schedule))["start"]
