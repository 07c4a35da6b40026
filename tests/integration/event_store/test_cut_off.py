"""An event store that loses its database: during a commit, or for long."""
# ruff: noqa: D103 - the names of the tests say what they check

import asyncio
from contextlib import AsyncExitStack
from dataclasses import replace
from types import SimpleNamespace

import httpx
import pytest

import loom
from loom.client.event_store import HttpEventStore
from loom.client.http import connection as http
from loom.errors import StoreUnavailable
from loom.kernel import calls as c
from loom_event_store.app import build_service
from loom_event_store.placements import Placements
from loom_event_store.postgres.store import PostgresEventStore
from loom_event_store.routing.router import Router
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.contact import Contact
from loom_servicekit.database import contact_watch
from loom_servicekit.database.connecting import NO_RESPONSE
from loom_servicekit.database.contact_watch import ContactWatch
from loom_servicekit.database.postgres import open_pool
from loom_servicekit.process.app import create_app
from loom_servicekit.service import Service
from tests.fixtures.console_server import run_server
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.pgbouncer import running_pgbouncer
from tests.fixtures.postgres import fetch
from tests.fixtures.proxy import running_proxy
from tests.fixtures.waiting import until

FAIL_FAST = {"Loom-Fail-Fast": "1"}
LIST = "/v1/namespaces/default/executions"


@loom.workflow
async def order(ctx):
    """Do nothing."""


@pytest.fixture
async def replica(postgres):
    """Yield an event store behind a proxy to its database. Only `lose_contact` runs its watch."""
    async with AsyncExitStack() as stack:
        database = await stack.enter_async_context(migrated_database(postgres))
        proxy = await stack.enter_async_context(running_proxy())
        db_url = proxy.lead(database.application)
        store = await PostgresEventStore.open(db_url)
        stack.push_async_callback(store.close)
        stack.callback(proxy.flow)
        settings = EventStoreSettings(dev=True, db_url=db_url)
        service = build_service(settings, store=store, bus=InProcessBus(), contact=store.contact)
        (watch,) = (each for each in service.background if isinstance(each, ContactWatch))
        (router,) = (each for each in service.background if isinstance(each, Router))
        server = await stack.enter_async_context(run_server(create_app([replace(service, background=())])))
        web = await stack.enter_async_context(httpx.AsyncClient(base_url=server.url, timeout=60, trust_env=False))
        yield SimpleNamespace(
            database=database,
            proxy=proxy,
            db_url=db_url,
            store=store,
            watch=watch,
            router=router,
            url=server.url,
            web=web,
        )


@pytest.fixture
def lose_contact(replica, monkeypatch):
    async def look_after_ten_seconds(*, is_silent=True):
        if is_silent:
            monkeypatch.setattr(contact_watch, "LOGIN_S", 0.05)
            replica.proxy.stall()
        else:
            await replica.proxy.cut()
        replica.store.contact.heard_at -= contact_watch.LOST_S
        await replica.watch._look()

    return look_after_ten_seconds


@pytest.mark.parametrize("way", ["url", "db_url"])
async def test_a_start_whose_commit_has_no_response_is_reported_as_in_doubt(replica, way):
    """All later attempts find the database unreachable, which alone would mean that nothing was written."""
    async with loom.Client(getattr(replica, way)) as client:
        await client.start(order.options(id="first"))
        replica.proxy.crash_after(b"order-7")

        with pytest.raises(StoreUnavailable, match=r"can't be reached.*may or may not have taken effect"):
            await client.start(order.options(id="order-7"))
        with pytest.raises(StoreUnavailable) as unsent:
            await client.start(order.options(id="order-8"))

    assert await fetch(replica.database.owner, "SELECT execution_id FROM event_store.heads ORDER BY 1") == [
        ("first",),
        ("order-7",),
    ]
    assert "taken effect" not in unsent.value.detail


async def test_a_cut_off_store_refuses_at_once_if_asked_and_closes_the_connection(replica, lose_contact):
    await lose_contact()

    for path in (LIST, "/v1/namespaces", "/v1/surfaces"):
        refusal = await replica.web.get(path, headers=FAIL_FAST)

        assert refusal.status_code == 503
        assert refusal.json()["cut_off"] is True
        assert refusal.json()["detail"] == NO_RESPONSE
        assert refusal.headers["connection"] == "close"


async def test_a_request_that_does_not_ask_waits_and_its_response_ends_the_loss(replica, lose_contact):
    await lose_contact()
    waiting = asyncio.create_task(replica.web.get(LIST))
    await until(lambda: replica.store._database._calls)

    replica.proxy.flow()

    assert (await waiting).status_code == 200
    after = await replica.web.get(LIST, headers=FAIL_FAST)
    assert after.status_code == 200
    assert "connection" not in after.headers


async def test_the_sdk_asks_for_refusals_also_in_a_batch_and_outlasts_them(replica, lose_contact, monkeypatch):
    backoffs = []

    async def back_off_after(attempts, cap_s):
        backoffs.append(attempts)
        if backoffs.count(2 * http.ATTEMPTS) == 2:
            replica.proxy.flow()
            await replica.store.read_placements()

    monkeypatch.setattr(http, "back_off_after", back_off_after)
    await lose_contact()
    starts = [c.Start(namespace="default", execution_id=id, batch_id="b", workflow="w", queue="q") for id in "ab"]

    async with HttpEventStore(replica.url) as store:
        started = await asyncio.gather(*map(store.ask, starts))

    assert [each.created for each in started] == [True, True]
    assert max(backoffs) >= 2 * http.ATTEMPTS


async def test_a_cut_off_store_still_forwards_to_other_shards(replica, lose_contact, monkeypatch):
    async def read_placements():
        return Placements(urls={"main": replica.url, "far": other.url}, shards={"default": "far"})

    async with run_server(create_app([Service(name="far")], shard="far")) as other:
        monkeypatch.setattr(replica.store, "read_placements", read_placements)
        await replica.web.get(LIST)
        await lose_contact()

        forwarded = await replica.web.get(LIST, headers=FAIL_FAST)
        await replica.router.stop()

    assert forwarded.json()["route"] == "unknown"  # the other shard's own response


async def test_a_cut_off_store_is_only_unready_for_a_probe_that_asks(replica, lose_contact):
    before = await replica.web.get("/healthz/ready?database=true")

    await lose_contact()

    assert before.status_code == 200
    assert (await replica.web.get("/healthz/ready")).status_code == 200
    asked = await replica.web.get("/healthz/ready?database=true")
    assert asked.status_code == 503
    assert asked.json()["reasons"] == {"event-store": NO_RESPONSE}


async def test_a_refused_connection_closes_those_of_clients_but_makes_no_call_slow(replica, lose_contact):
    """The SDK's attempts fail within a second then. A refusal with `cut_off` would stretch that to 40."""
    await lose_contact(is_silent=False)

    refusal = await replica.web.get(LIST, headers=FAIL_FAST)

    assert refusal.headers["connection"] == "close"
    assert "cut_off" not in refusal.json()


async def test_a_silence_of_less_than_ten_seconds_is_no_loss(postgres):
    async with running_proxy() as proxy:
        url = proxy.lead(postgres.url)
    contact = Contact()
    contact.heard_at -= contact_watch.LOST_S - contact_watch.LOGIN_S

    await ContactWatch(contact, url)._look()

    assert contact.loss is None


async def test_the_next_look_ends_ten_seconds_after_the_last_response(monkeypatch):
    monkeypatch.setattr(contact_watch, "monotonic", lambda: 102.5)

    due_ms = await ContactWatch(Contact(heard_at=100), "unused")._look()

    assert 2.5 + due_ms / 1000 + contact_watch.LOGIN_S == 10


async def test_a_slow_database_behind_a_full_pooler_is_no_loss(postgres):
    """The pooler's only session is taken, so a statement would get no response."""
    with running_pgbouncer(postgres, "postgres", size=1) as pooler:
        url = f"{pooler}/postgres"
        database = await open_pool(url, pooler="transaction", checks_role=False)

        async def look_meanwhile(connection):
            async with connection.transaction():
                database.contact.heard_at -= contact_watch.LOST_S
                await ContactWatch(database.contact, url)._look()
                return database.contact.loss

        assert await database.run(look_meanwhile) is None
        await database.close()


async def test_a_refused_login_is_a_response_and_ends_a_loss(postgres):
    contact = Contact(heard_at=-contact_watch.LOST_S, loss=NO_RESPONSE)

    await ContactWatch(contact, postgres.database_url("missing"))._look()

    assert contact.loss is None
