"""The events of the day: customers order, staff approve refunds, and a few things go wrong."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator
from functools import partial
from pathlib import Path
from random import Random
from typing import Any

import loom
from loom.kernel import calls as c
from tools.sample import workflows as w
from tools.sample.stage import DAY_MIN, NAMESPACE, Happening, perform

TEAS = ("sencha", "earl grey", "oolong", "rooibos", "matcha whisk", "jasmine pearls", "cast iron pot")
STORES = ["berlin", "paris", "utrecht", "vienna", "lisbon", "ghent", "turin"]
TENANTS = ("acme", "globex", "initech")


def write_sample(path: Path, orders: int = 8) -> None:
    """Write a SQLite store as it is at `NOW`, with this many ordinary orders beside those that have a story."""
    perform(
        path,
        w.BY_QUEUE,
        lambda client: (
            *list_orders(client, orders),
            *list_starts(client),
            *list_rules(client),
            *_list_decisions(client),
        ),
    )


def list_orders(client: loom.Client, count: int) -> Iterator[Happening]:
    """Yield ordinary orders, most of them by day and in the last hour, and orders that go wrong."""
    rng = Random(2)
    busy = [
        (1 + 6 * max(0, 1 - abs((14.3 - ago / 60) % 24 - 14) / 8)) * (2.5 if ago < 60 else 1) for ago in range(DAY_MIN)
    ]
    times = [ago + rng.random() for ago in rng.choices(range(DAY_MIN), busy, k=count)]
    kinds: list[tuple[float, dict[str, Any]]] = [
        *((ago, {"card": rng.choices(("valid", "slow", "declined"), (90, 7, 3))[0]}) for ago in times),
        *((ago, {"card": "unreachable"}) for ago in (41, 38, 36)),
        *((ago, {"country": "PT"}) for ago in (95, 17)),
        (12, {"card": "declined"}),
        (6, {"card": "slow", "express": True}),
        (0.02, {}),
    ]
    for number, (ago, kind) in enumerate(sorted(kinds, key=lambda each: -each[0]), 1001):
        usual: dict[str, Any] = {"items": rng.sample(TEAS, rng.randint(1, 3)), "express": rng.random() < 0.2}
        cart = w.Order(number, rng.randrange(900, 12_000), **usual | kind)
        yield ago, partial(client.start, w.order.options(id=f"order-{number}"), cart)


def list_starts(client: loom.Client) -> Iterator[Happening]:
    """Yield the starts of all other workflows."""

    def start(workflow: Any, id: str, *arguments: object, **options: Any) -> Callable[[], Awaitable[object]]:
        return partial(client.start, workflow.options(id=id, **options), *arguments)

    yield 740, start(w.nightly_report, "report-2026-03-09", STORES, queue="reports")
    yield 610, start(w.subscription, "subscription-311", "yearly")
    yield 130, start(w.subscription, "subscription-312")
    yield 300, start(w.refund, "refund-977", 977, 2_390)
    yield 190, start(w.refund, "refund-982", 982, 11_900, "wrong teapot")
    yield 22, start(w.refund, "refund-996", 996, 1_450)
    yield 160, start(w.support_agent, "ticket-5120", "My parcel didn't arrive", 964)
    yield 48, start(w.support_agent, "ticket-5127", "Is the oolong organic?", 990)
    yield 9, start(w.support_agent, "ticket-5131", "The second box didn't arrive", 971)
    yield 27, start(loom.workflow_ref("send_newsletter"), "newsletter-march", queue="mail")
    for number, tenant in enumerate((*TENANTS, "acme", "acme", "acme")):
        yield 1.5 - number / 10, start(w.export_catalog, f"catalog-{number + 1}", tenant, queue="reports", group=tenant)


def list_rules(client: loom.Client) -> Iterator[Happening]:
    """Yield the calls that limit the tenants, set the schedules, and pause one of them."""
    yield 900, partial(client.store.ask, c.SetLimit(namespace=NAMESPACE, queue="reports", group="*", running=2))
    nightly, weekly = loom.Cron("0 3 * * *", zone="Europe/Berlin"), loom.Cron("30 6 * * MON")
    yield 800, partial(client.schedule, "sync-stock", loom.Every(3 * 3_600), w.sync_stock)
    yield 700, partial(client.schedule, "nightly-report", nightly, w.nightly_report.options(queue="reports"), STORES)
    yield 700, partial(client.schedule, "weekly-catalog", weekly, w.export_catalog.options(queue="reports"), "acme")
    yield 90, partial(client.pause_schedule, "weekly-catalog", reason="the spring prices aren't final")


def _list_decisions(client: loom.Client) -> Iterator[Happening]:
    yield 245, partial(client.decide, "refund-977", "refund", True, decided_by="finance")
    yield 118, partial(_approve_refund_of, client, "ticket-5120")


async def _approve_refund_of(client: loom.Client, ticket: str) -> None:
    async for child in client.list(parent=ticket):
        await client.decide(child.execution_id, "refund", True, decided_by="finance")
