"""A job is the same whatever has enqueued it, on Postgres alone and through the services.

Each case commits jobs of all origins. The first part runs the options, filters and actions while no worker runs. The
second part tells the stories of docs/jobs/incidents.md, with the workers running and stopped.
"""
# ruff: noqa: D103 - the names of the tests say what they check

import time
from collections import Counter
from datetime import UTC, datetime
from functools import partial

import pytest

import loom
from loom.errors import TooLarge
from loom.kernel import calls as c
from tests.fixtures.sdk import origins
from tests.fixtures.sdk.origins import LARGE, ORIGINS, WORLD, flatten, once_each, open_shop, open_site
from tests.fixtures.stack import running_stack
from tests.fixtures.waiting import until


@pytest.fixture(scope="module", params=["postgres", pytest.param("services", marks=pytest.mark.exhaustive)])
def site(request):
    has_services = request.param == "services"
    with (
        running_stack(with_kafka=False, start=has_services, environ={"LOOM_SWEEP_MS": "500"}) as stack,
        open_site(stack.owner_url, stack.url if has_services else stack.owner_url) as site,
    ):
        yield site


@pytest.fixture
async def shop(site, monkeypatch):
    monkeypatch.setenv("LOOM_SWEEP_MS", "500")
    async with open_shop(site, monkeypatch) as shop:
        yield shop


async def enqueue(shop, pattern="{}", **options):
    """Commit one job of each origin. A text among the options gets the origin, too."""

    def make_orders(origin):
        own = {name: value.format(origin) if isinstance(value, str) else value for name, value in options.items()}
        return [(pattern.format(origin), own)]

    ids = await shop.enqueue_each(make_orders)
    await shop.relay()
    return ids


async def run_workers(shop):
    await shop.start_workers()
    await shop.settle()


# Options.


async def test_timeout_counts_from_the_enqueue(shop):
    ids = await shop.enqueue_each(lambda origin: [(origin, {"timeout": 1})])
    await shop.await_time(1)
    await shop.relay()

    async with shop.open_worker():
        await shop.await_states(ids, "timed-out")

    assert WORLD.attempts == []


@pytest.mark.parametrize("origin", ["bulk", "transaction"])
async def test_timeout_counts_while_a_block_holds_the_job(shop, origin, monkeypatch):
    monkeypatch.setattr(origins, "enqueue_all", partial(enqueue_and_linger, origins.enqueue_all))
    ids = {origin: await shop.enqueue(origin, [(origin, {"timeout": 1})])}

    head = await shop.client.get(ids[origin][0])

    assert head.deadline_at < await shop.read_now()


def enqueue_and_linger(enqueue_all, orders):
    ids = enqueue_all(orders)
    time.sleep(1.1)
    return ids


@pytest.mark.parametrize("option", ["delay", "debounce"])
async def test_wait_counts_from_the_enqueue(shop, option):
    ids = await shop.enqueue_each(lambda origin: [(origin, {option: 3600, "id": origin})])
    committed_at = await shop.read_now()
    await shop.await_time(1)
    await shop.relay()

    for id in flatten(ids):
        due_at = (await shop.client.get(id)).not_before
        assert 3_500_000 < due_at - committed_at < 3_600_500, id


async def test_large_argument_is_refused_before_anything_commits(shop):
    with pytest.raises(loom.ExecutionFailed, match="TooLarge"):
        await shop.enqueue("transaction", [(LARGE, {})])
    for origin in ORIGINS[1:]:
        with pytest.raises(TooLarge):
            await shop.enqueue(origin, [(LARGE, {})])

    assert await shop.count_rows() == 0
    assert await shop.list_ids(workflow="mail") == set()


async def test_key_and_if_exists_start_one_job(shop):
    def make_orders(origin):
        keyed = (f"key {origin}", {"key": origin, "timeout": 3600})
        named = (f"id {origin}", {"id": origin, "if_exists": "return"})
        replaced = {"id": f"replaced-{origin}", "if_exists": "replace"}
        return [keyed, named, (f"old {origin}", replaced), keyed, named, (f"new {origin}", replaced)]

    await shop.enqueue_each(make_orders)
    await shop.relay()
    await shop.list_ids()
    await run_workers(shop)

    assert Counter(WORLD.ledger) == once_each("key {}", "id {}", "new {}")
    assert await shop.count_rows() == 0


async def test_higher_priority_runs_first(shop):
    await shop.enqueue_each(lambda origin: [("usual", {}), ("urgent", {"priority": 10})])
    await shop.relay()

    async with shop.open_worker(concurrency=1):
        await until(lambda: len(WORLD.ledger) == 2 * len(ORIGINS))

    # On Postgres alone, the worker may begin with other origins before it has delivered its first rows.
    assert WORLD.ledger[-2:] == ["usual", "usual"]


# Filters and counts.

FILTERS = {
    "tag": ({"tags": ["vip"]}, {"tags": ["vip"]}),
    "queue": ({"queue": "bulk"}, {"queue": "bulk"}),
    "group": ({"group": "acme"}, {"group": "acme"}),
    "prefix": ({}, {"id_prefix": "prefix-"}),
    "state": ({"delay": 3600}, {"states": ["scheduled"]}),
}


async def test_each_filter_selects_the_same_jobs(shop):
    def make_orders(origin):
        return [(origin, {"id": f"{name}-{origin}", **options}) for name, (options, _) in FILTERS.items()]

    await shop.enqueue_each(make_orders)
    await shop.relay()

    for name, (_, filters) in FILTERS.items():
        assert await shop.list_ids(workflow="mail", **filters) == {f"{name}-{origin}" for origin in ORIGINS}


async def test_start_time_of_a_late_delivery_is_that_of_the_enqueue(shop, monkeypatch):
    monkeypatch.setattr("loom.client.dated_starts.LATE_MS", 1)
    ids = await shop.enqueue_each(lambda origin: [(origin, {})])
    await shop.await_time(1.5)  # the services' relay looks once a second
    between = datetime.now(UTC)
    await shop.await_time(0.5)
    await shop.relay()

    assert await shop.list_ids(workflow="mail", until=between) == flatten(ids)


async def test_counts_include_all_jobs(shop):
    await enqueue(shop, queue="bulk")
    counts = await shop.client.store.ask(c.CountExecutions(namespace=shop.client.namespace))
    await enqueue(shop, queue="bulk")
    load = await shop.client.store.ask(c.ReadLoad(namespace=shop.client.namespace, queue="bulk"))
    await enqueue(shop, queue="bulk")
    queues = await shop.client.store.ask(c.ListQueues())

    assert counts.counts["pending"] == len(ORIGINS)
    assert load.waiting == 2 * len(ORIGINS)
    [queue] = (each for each in queues.items if (each.namespace, each.queue) == (shop.client.namespace, "bulk"))
    assert queue.waiting == 3 * len(ORIGINS)


# Bulk actions and erasures.


@pytest.mark.parametrize("verb", ["cancel", "terminate"])
async def test_bulk_action_ends_all_jobs(shop, verb):
    await shop.enqueue_each(lambda origin: [("wrong", {"tags": ["wrong"]})] * 20 + [(origin, {})])
    await shop.relay()

    await shop.command(verb, "--tag", "wrong", "--yes")
    await run_workers(shop)

    assert Counter(WORLD.ledger) == once_each("{}")


async def test_bulk_send_reaches_all_jobs(shop):
    ids = await enqueue(shop)

    report = await (await shop.client.preview_send("hello", workflow="mail")).apply()

    assert set(report.done) == flatten(ids)


async def test_erasure_leaves_nothing_of_its_subject(shop):
    def make_orders(origin):
        orders = [("secret", {"subject": "ada", "id": origin}), (origin, {"subject": "bob"})]
        if origin in ("connection", "django") and shop.site.url == shop.site.database:
            # The customer has clicked twice, so Loom rejects this row.
            orders.append(("another secret", {"subject": "ada", "id": origin}))
        return orders

    await shop.enqueue_each(make_orders)
    await shop.relay()

    receipt = (await shop.command("erase", "--subject", "ada", "--yes", "--wait", "0s", "--json", exit=None)).document
    await run_workers(shop)
    done = await until(lambda: shop.client.erasure(receipt["id"]), lambda now: now.state == "done")

    assert Counter(WORLD.ledger) == once_each("{}")
    assert done.executions == len(ORIGINS)
    assert await shop.count_rows() == 0


async def test_erasure_deletes_rejected_rows(shop):
    await shop.enqueue("plain", [("first", {"id": "taken"})])
    await shop.enqueue("connection", [("secret", {"id": "taken", "subject": "ada"})])
    await run_workers(shop)

    await shop.command("erase", "--subject", "ada", "--yes")

    assert await shop.count_rows() == 0


async def test_erasure_waits_for_the_large_value_of_a_rejected_row(shop):
    """The store keeps a value that nothing has used for a day."""
    await shop.enqueue("plain", [("first", {"id": "taken"})])
    await shop.enqueue("connection", [("secret" * 100_000, {"id": "taken", "subject": "ada"})])
    await run_workers(shop)

    receipt = (await shop.command("erase", "--subject", "ada", "--yes", "--wait", "0s", "--json", exit=None)).document
    later = await until(lambda: shop.client.erasure(receipt["id"]), lambda now: now.state != "running")

    assert later.remaining == {"delayed": 1}


@pytest.mark.parametrize("words", [("cancel", "--workflow", "mail"), ("erase", "--subject", "ada")], ids=lambda w: w[0])
async def test_command_that_misses_an_outbox_does_not_succeed(shop, words):
    await shop.start_workers()
    await shop.enqueue("outbox", [("wrong", {"subject": "ada", "delay": 3600})])

    result = await shop.command(*words, "--yes", exit=1)
    await shop.relay()
    await shop.command(*words, "--yes")

    assert "this has missed 1 row in the table loom_outbox" in result.err


# The stories of incidents.md.


@pytest.fixture(params=[pytest.param("running", marks=pytest.mark.exhaustive), "stopped"])
async def resume_work(request, shop):
    """Return the function that lets the workers run from now on. They may have been running all along."""
    has_started = request.param == "running"
    if has_started:
        await shop.start_workers()

    async def resume():
        nonlocal has_started
        if not has_started:
            await shop.start_workers()
        has_started = True

    return resume


async def test_a_customer_asks_about_a_mail(shop, resume_work):
    ids = await enqueue(shop, "{}@example.com", tags=["customer:17"])

    found = await shop.command("list", "--search", "@example.com", "--workflow", "mail", "--since", "7d", "--json")
    tagged = await shop.command("list", "--tag", "customer:17", "--json")
    await resume_work()
    await shop.settle()

    assert {each["execution_id"] for each in found.document["items"]} == flatten(ids)
    assert {each["execution_id"] for each in tagged.document["items"]} == flatten(ids)
    assert Counter(WORLD.ledger) == once_each("{}@example.com")


async def test_a_service_is_down(shop, resume_work):
    WORLD.trouble = ConnectionError("refused")
    ids = await enqueue(shop)
    await resume_work()
    await shop.await_states(ids, "retrying")
    await until(lambda: shop.list_ids(statuses=["parked"]), lambda parked: parked == flatten(ids))

    WORLD.trouble = None
    await shop.command("resume", "--workflow", "mail", "--repeat", "mail", "--rate", "20")
    await shop.await_states(ids, "completed")

    assert Counter(WORLD.ledger) == once_each("{}")


async def test_a_pause_keeps_jobs_and_their_timeouts(shop, resume_work):
    await shop.command("pause", "--workflow", "mail", "--reason", "the mail service is down", exit=None)
    await shop.await_time(1)  # within which running workers hear of a pause
    ids = await shop.enqueue_each(lambda origin: [(origin, {"timeout": 5})])
    await shop.await_time(5)
    await shop.relay()
    await resume_work()
    await until(lambda: shop.list_ids(statuses=["parked"]), lambda parked: parked == flatten(ids))
    assert WORLD.attempts == []

    await shop.command("unpause", "--workflow", "mail", "--rate", "100")
    await shop.await_states(ids, "completed")

    assert Counter(WORLD.ledger) == once_each("{}")


async def test_jobs_have_failed(shop, resume_work):
    WORLD.trouble = loom.Fatal("no such template")
    ids = await enqueue(shop)
    await resume_work()
    await shop.await_states(ids, "failed")
    await until(lambda: len(WORLD.apologies) == len(ORIGINS))

    WORLD.trouble = None
    await shop.command("rerun", "--failed", "--workflow", "mail", "--ended-since", "2h", "--yes")
    await shop.await_states(ids, "completed")

    assert Counter(WORLD.ledger) == once_each("{}")
    assert Counter(WORLD.apologies) == once_each("{}")


async def test_a_bug_has_blocked_jobs(shop, resume_work):
    WORLD.trouble = KeyError("name")
    ids = await enqueue(shop)
    await resume_work()
    await shop.await_states(ids, "blocked")

    WORLD.trouble = None
    await shop.command("resume", "--blocked", "--workflow", "mail")
    await shop.await_states(ids, "completed")

    assert Counter(WORLD.ledger) == once_each("{}")


async def test_a_failure_handler_fails(shop, resume_work):
    WORLD.handler_trouble = KeyError("address")
    WORLD.trouble = loom.Fatal("no such template")
    await enqueue(shop)
    await resume_work()
    handlers = await until(lambda: shop.list_ids(states=["blocked"]), lambda found: len(found) == len(ORIGINS))
    needs = await shop.command("needs", exit=None)

    WORLD.handler_trouble = None
    for id in handlers:
        await shop.command("resume", id)
    await until(lambda: len(WORLD.apologies) == len(ORIGINS))

    assert "KeyError" in needs.out
    assert Counter(WORLD.apologies) == once_each("{}")
    assert Counter(WORLD.attempts) == once_each("{}")


async def test_jobs_do_not_start(shop, resume_work):
    delayed = await enqueue(shop, "delayed {}", delay=3600)
    listed = await shop.command("list", "--scheduled")
    for id in flatten(delayed):
        assert id in listed.out
        await shop.command("run-now", id)
    unserved = await enqueue(shop, "unserved {}", queue="reports")
    for id in flatten(unserved):
        assert "reports" in (await shop.command("why", id, exit=None)).out

    await resume_work()
    async with shop.open_worker(queue="reports"):
        await shop.settle()

    assert Counter(WORLD.ledger) == once_each("delayed {}", "unserved {}")


async def test_work_passes_a_backlog(shop, resume_work):
    await shop.command("queues", "pause", "bulk", exit=None)
    await enqueue(shop, "reminder {}", queue="bulk")
    passwords = await enqueue(shop, "password {}")
    await resume_work()
    async with shop.open_worker(queue="bulk"):
        await shop.await_states(passwords, "completed")
        assert Counter(WORLD.ledger) == once_each("password {}")

        await shop.command("queues", "resume", "bulk")
        await shop.settle()

    assert Counter(WORLD.ledger) == once_each("password {}", "reminder {}")


async def test_a_queue_is_cleared(shop, resume_work):
    await shop.command("pause", "--workflow", "mail", exit=None)
    await shop.await_time(1)  # within which running workers hear of a pause
    await shop.enqueue_each(lambda origin: [("wrong", {})] * 10 + [("wrong", {"delay": 3600})])
    await shop.relay()

    await shop.command("cancel", "--queue", "default", "--state", "unbegun", "--yes")
    await shop.command("unpause", "--workflow", "mail", "--rate", "100")
    await resume_work()
    await until(lambda: shop.list_ids(workflow="mail", states=["cancelled"]), lambda ids: len(ids) == 11 * len(ORIGINS))

    assert WORLD.attempts == []


async def test_a_job_never_finishes(shop, resume_work):
    WORLD.hangs = True
    ids = await enqueue(shop)
    await resume_work()
    await until(lambda: len(WORLD.attempts) == len(ORIGINS))

    await shop.command("cancel", "--state", "running", "--until", "0s", "--workflow", "mail", "--yes")
    await shop.await_states(ids, "cancelled")

    assert WORLD.ledger == []
