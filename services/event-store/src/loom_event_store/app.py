"""Wiring of the event store: routes, long polls and the relay over one store and one bus."""

from __future__ import annotations

from typing import Protocol

from fastapi import APIRouter

from loom.client.http.connection import SWEEP_MS
from loom.client.http.timers import READ
from loom.retention.paths import PATHS as FORWARDED
from loom.stores.event_store import EventStore, Outbox
from loom.wire.paths import PATHS
from loom_event_store.api.exclusions import warn_of_addresses
from loom_event_store.api.proxies import Proxy
from loom_event_store.api.routes import routes
from loom_event_store.clients import routes as clients
from loom_event_store.clients.backend import Backend
from loom_event_store.console.links import PAGES
from loom_event_store.monitoring.backlogs import BacklogWatch
from loom_event_store.monitoring.pending_gates import GateOpener
from loom_event_store.monitoring.stats_loop import StatsLoop
from loom_event_store.polls.direct_hints import DirectHints
from loom_event_store.polls.long_polls import LongPolls
from loom_event_store.polls.relay import Relay
from loom_event_store.polls.wakeups import NotifyingStore, Wakeups
from loom_event_store.routing.own_store import OwnNamespaces
from loom_event_store.routing.router import Router
from loom_event_store.routing.shard_map import ShardMap
from loom_event_store.settings import EventStoreSettings
from loom_event_store.typed_starts.route import DOCUMENT
from loom_event_store.webhooks import route as webhooks
from loom_servicekit.api.schemas import schemas_of
from loom_servicekit.bus.port import Bell, MessageBus
from loom_servicekit.contact import Contact
from loom_servicekit.database.contact_watch import ContactWatch
from loom_servicekit.replicas.heartbeats import Heartbeats
from loom_servicekit.replicas.leadership import new_owner
from loom_servicekit.service import Background, Service

TIMERS_S = 5.0  # for the timers service to respond; less than the time limit of a client


class OwnStore(EventStore, Outbox, Protocol):
    """An event store with the outbox that the relay publishes."""


def build_service(
    settings: EventStoreSettings,
    *,
    store: OwnStore,
    bus: MessageBus,
    owner: str | None = None,
    notifying: NotifyingStore | None = None,
    is_alone: bool = False,
    forwards: bool = True,
    contact: Contact | None = None,
) -> Service:
    """Build the service over `store`. The caller closes the store after the service has stopped.

    `owner` names this process in leader leases and in the fleet, at random by default. If all services run in this
    process, pass the `notifying` store that they write to. Their writes then wake the relay and long polls, as those of
    the routes do, and the service only serves its own shard.

    With `is_alone`, the relay doesn't poll for the writes of other processes. Turn `forwards` off if this process
    serves retention's routes itself. With the `contact` of the database at `settings.db_url`, the service sends its
    clients to other replicas while it is cut off.
    """
    owner = owner or new_owner()
    relay = Relay(store, store, bus, owner, is_alone=is_alone, bell=bus if isinstance(bus, Bell) else None)
    shards = ShardMap(store, settings.shard)
    router = Router(shards, forwards=notifying is None, contact=contact)
    watches = (ContactWatch(contact, settings.db_url),) if contact and settings.db_url else ()
    own: EventStore = store if shards.is_fixed else OwnNamespaces(store, shards)
    writer = NotifyingStore(own)
    start_relays: tuple[Background, ...] = ()
    if starts := getattr(store, "committed_starts", None):  # only Postgres can have an application's transactions
        from loom_event_store.postgres.committed_starts import DeliveringStore, StartRelay

        own = DeliveringStore(own, starts, writer)
        start_relays = (StartRelay(starts, writer, lambda: relay.is_leader),)
    polls = LongPolls(own, bus)
    hints = DirectHints(bus)
    shards.on_change = polls.notify_all
    retention = Proxy("retention", settings.retention_url, settings.shard, timeout_s=SWEEP_MS / 1000)
    of_retention = FORWARDED if forwards else ()
    timers = Proxy("timers", settings.timers_url, settings.shard, timeout_s=TIMERS_S)
    # Without the route, `loom why` goes on at once instead of retrying. A process with all services has its own.
    of_timers = (READ,) if settings.timers_url and notifying is None else ()
    stats_loop = StatsLoop(store)

    on_write = Wakeups(polls, hints, relay, stats_loop.track_write).on_write
    writer.on_write = on_write
    if notifying is not None:
        notifying.on_write = on_write
    backend = Backend(own, settings.limits, polls, on_write, router)
    of_store = routes(own, settings.limits, polls, on_write)
    if settings.access.name_claim is None:
        of_store = tuple(warn_of_addresses(own, route) for route in of_store)
    return Service(
        name="event-store",
        routes=(
            *clients.add_routes(backend, of_store),
            router.extend(DOCUMENT.make_route(backend)),
            webhooks.make_route(backend, settings.webhooks),
            *map(router.extend, retention.make_routes(of_retention)),
            *map(router.extend, timers.make_routes(of_timers)),
        ),
        build_routers=lambda: _build_console(store, backend, settings),
        background=(
            polls,
            hints,
            router,
            retention,
            timers,
            *watches,
            *shards.defer(
                relay,
                *start_relays,
                Heartbeats(store, "event-store", owner, requires_store=False),
                GateOpener(store),
                BacklogWatch(store, owner),
                stats_loop,
            ),
        ),
        build_schemas=lambda: (
            schemas_of((*of_retention, *of_timers)) | clients.add_schemas(schemas_of(PATHS, settings.limits))
        ),
        pages=PAGES,
        body_bytes=settings.body_bytes,
        bodies_bytes=settings.bodies_bytes,
        signed_prefixes=(webhooks.PREFIX,) if settings.webhooks else (),
        contact=contact,
    )


def _build_console(store: EventStore, backend: Backend, settings: EventStoreSettings) -> tuple[APIRouter, ...]:
    """A library that serves no pages never imports them."""
    from loom_event_store.console import routes as console
    from loom_event_store.console.actions import routes as actions

    return console.router(store, backend.router, settings.trace_url, settings.log_url), actions.router(backend)
