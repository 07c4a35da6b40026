from __future__ import annotations

from collections.abc import AsyncIterator
from random import Random
from typing import Any

import httpx
import pytest
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
from opentelemetry.trace import SpanKind, StatusCode

from loom import tracing
from loom.client.event_store import HttpEventStore
from loom.clock import ManualClock
from loom.errors import LoomError, NotFound, Stale
from loom.ids import ExecutionId, GrantSecret, Namespace
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.stores.memory import MemoryEventStore
from loom_event_store.app import build_service
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.observing.sampling import LoomSampler
from loom_servicekit.process.app import create_app
from tests.fixtures.doubles.over_httpx import OverHttpx
from tests.fixtures.ports import keepable_ports
from tests.fixtures.spans import Spans, read_links, trace_id

SHOP = Namespace("shop")
START = "POST /v1/namespaces/{namespace}/executions"
STRANGER = "4bf92f3577b34da6a3ce929d0e0e4736"


@pytest.fixture
def clock() -> ManualClock:
    """Return the store's clock."""
    return ManualClock()


@pytest.fixture
async def transport(clock: ManualClock) -> httpx.ASGITransport:
    """Return an event store over memory, wired as when it runs separately."""
    service = build_service(EventStoreSettings(dev=True), store=MemoryEventStore(clock), bus=InProcessBus())
    return httpx.ASGITransport(create_app([service]))


@pytest.fixture
async def store(transport: httpx.ASGITransport) -> AsyncIterator[HttpEventStore]:
    """Open Loom's own HTTP client."""
    async with HttpEventStore("http://event-store", transport=OverHttpx(transport), attempts=1) as store:
        yield store


@pytest.fixture
async def caller(transport: httpx.ASGITransport) -> AsyncIterator[httpx.AsyncClient]:
    """Open an HTTP client that is not Loom's."""
    async with httpx.AsyncClient(base_url="http://event-store", transport=transport) as caller:
        yield caller


def start_call(execution_id: str = "order-1") -> c.Start:
    """Return a call that starts an execution."""
    return c.Start(
        namespace=SHOP, execution_id=ExecutionId(execution_id), batch_id=execution_id, workflow="w", queue="default"
    )


async def claim(store: HttpEventStore, grant_secret: str = "1" * 32) -> c.Claimed:
    """Claim the execution."""
    head = await store.ask(c.ReadHead(namespace=SHOP, execution_id=ExecutionId("order-1")))
    return await store.ask(
        c.Claim(
            namespace=SHOP,
            execution_id=head.execution_id,
            incarnation=head.incarnation,
            token=head.token,
            grant_secret=GrantSecret(grant_secret),
            owner="w",
            ttl_ms=60_000,
        )
    )


async def test_a_request_is_one_trace_of_client_and_server(spans: Spans, store: HttpEventStore) -> None:
    """Spans are named by the path template, and their attributes name the execution."""
    await store.ask(start_call())

    server, client = spans.find_all(START)
    assert (client.kind, server.kind) == (SpanKind.CLIENT, SpanKind.SERVER)
    assert client.parent is None
    assert server.parent is not None
    assert server.parent.span_id == client.context.span_id
    assert server.attributes["http.response.status_code"] == 201


async def test_events_keep_the_trace_context_of_their_request(spans: Spans, store: HttpEventStore) -> None:
    """Links between traces then survive restarts."""
    await store.ask(start_call())

    log = await store.ask(c.ReadEvents(namespace=SHOP, execution_id=ExecutionId("order-1")))
    server = spans.find_all(START)[0]
    assert log.events[0].traceparent is not None
    assert log.events[0].traceparent.startswith(f"00-{trace_id(server)}-{server.context.span_id:016x}-")


@pytest.mark.exhaustive
async def test_polls_renewals_health_checks_and_single_reads_create_no_spans(
    spans: Spans, store: HttpEventStore, caller: httpx.AsyncClient
) -> None:
    """Otherwise each poll would be a trace."""
    await store.ask(start_call())
    claimed = await claim(store)
    spans.clear()

    of: dict[str, Any] = {"namespace": SHOP, "execution_id": ExecutionId("order-1")}
    await store.ask(c.Renew(**of, credential=claimed.credential, ttl_ms=60_000))
    await store.ask(
        c.ClaimRunnable(
            namespace=SHOP,
            queue="default",
            workflows=("w@0",),
            max=1,
            grant_secret=GrantSecret("2" * 32),
            owner="w",
            wait_ms=1,
        )
    )
    leader_lease = await store.ask(c.ReadLeaderLease(name="relay"))
    await store.ask(c.AcquireLeadership(name="relay", owner="me", term=leader_lease.term, ttl_ms=1_000, ran=False))
    await store.ask(c.Heartbeat(instance="timers.one", role="timers", version="1", features=()))
    await store.ask(c.ReadEvents(**of))
    await store.ask(c.ListDue(kind="overdue"))
    for path in ("/healthz/live", "/healthz/ready", "/docs", "/console", "/v1/surfaces"):
        assert (await caller.get(path)).is_success
    with tracing.sweep(claimed.credential.execution, "overdue"):
        await store.ask(c.ReadEvents(**of, wait_ms=1))

    assert [span.name for span in spans.all] == ["sweep"]


async def test_a_read_inside_a_span_belongs_to_its_trace(spans: Spans, store: HttpEventStore) -> None:
    """For example the supervisor's read of a park, between hint and resume."""
    await store.ask(start_call())
    claimed = await claim(store)
    spans.clear()

    with tracing.sweep(claimed.credential.execution, "satisfied"):
        await store.ask(c.ReadPark(namespace=SHOP, execution_id=ExecutionId("order-1")))

    assert [span.kind for span in spans.all] == [SpanKind.SERVER, SpanKind.CLIENT, SpanKind.INTERNAL]
    assert len(spans.traces) == 1
    assert not spans.orphans


async def test_the_span_of_a_late_write_has_both_tokens_and_is_not_an_error(
    spans: Spans, store: HttpEventStore, clock: ManualClock
) -> None:
    """Stale is a normal outcome. The grant secret is in no span."""
    await store.ask(start_call())
    zombie = await claim(store)
    clock.advance(60_001)
    await claim(store, "3" * 32)
    spans.clear()

    with pytest.raises(Stale):
        await store.ask(
            c.Append(
                namespace=SHOP,
                execution_id=ExecutionId("order-1"),
                credential=zombie.credential,
                batch_id="late",
                events=(NewEvent(kind="LATE"),),
            )
        )

    server, client = spans.all
    events = [(event.name, dict(event.attributes)) for event in server.events]
    assert events == [("stale", {"loom.token.expected": "1.1", "loom.token.actual": "1.2"})]
    assert {server.status.status_code, client.status.status_code} == {StatusCode.UNSET}
    assert server.attributes["loom.outcome"] == client.attributes["loom.outcome"] == "stale"
    assert "1" * 32 not in "".join(span.to_json() for span in spans.all)


async def test_outages_are_error_spans_but_refusals_are_not(spans: Spans, store: HttpEventStore) -> None:
    """Otherwise the error rate would be useless."""

    async with HttpEventStore(f"http://127.0.0.1:{keepable_ports(1)[0]}", attempts=1) as nowhere:
        with pytest.raises(LoomError):
            await nowhere.ask(start_call())
    with pytest.raises(NotFound):
        await store.ask(c.Cancel(namespace=SHOP, execution_id=ExecutionId("none"), chain="*", batch_id="1"))

    unreachable, *refusals = spans.all
    assert unreachable.status.status_code is StatusCode.ERROR
    assert {span.status.status_code for span in refusals} == {StatusCode.UNSET}
    assert {span.attributes["loom.outcome"] for span in refusals} == {"not-found"}


@pytest.mark.parametrize("sampled", [True, False])
async def test_sampled_traces_of_other_clients_are_continued(
    spans: Spans, caller: httpx.AsyncClient, sampled: bool
) -> None:
    """ADR 9: an unsampled one becomes a link, since its root would be missing."""
    headers = {"traceparent": f"00-{STRANGER}-00f067aa0ba902b7-0{int(sampled)}", "Idempotency-Key": "1"}
    body = {"execution_id": "order-1", "workflow": "w"}
    answer = await caller.post("/v1/namespaces/shop/executions", json=body, headers=headers)

    assert answer.status_code == 201, answer.text
    server = spans.one(START)
    assert (trace_id(server) == STRANGER) is sampled
    assert read_links(server) == ({} if sampled else {"caller": STRANGER})
    assert (server.parent is None) is not sampled


async def test_traces_that_loom_did_not_sample_stay_unsampled(spans: Spans, caller: httpx.AsyncClient) -> None:
    """ADR 9: tracestate marks decisions of Loom's sampler, and then the flag counts."""
    headers = {
        "traceparent": f"00-{STRANGER}-00f067aa0ba902b7-00",
        "tracestate": f"{tracing.OURS}=1",
        "Idempotency-Key": "1",
    }
    body = {"execution_id": "order-1", "workflow": "w"}
    answer = await caller.post("/v1/namespaces/shop/executions", json=body, headers=headers)

    assert answer.status_code == 201
    assert spans.all == ()


async def test_span_names_of_unknown_paths_contain_no_ids(spans: Spans, caller: httpx.AsyncClient) -> None:
    """Each id would be a new name in every list of operations."""
    await caller.post("/v1/no/such/path")

    assert [span.name for span in spans.all] == ["POST *"]


async def test_without_tracing_no_trace_context_is_sent_or_stored(store: HttpEventStore) -> None:
    """There is neither a header nor a context in the log."""
    await store.ask(start_call())

    log = await store.ask(c.ReadEvents(namespace=SHOP, execution_id=ExecutionId("order-1")))
    assert log.events[0].traceparent is None
    assert not tracing.is_on()
    with tracing.client_request("POST", "/v1/x") as headers:
        assert headers == {}


async def test_a_service_records_its_share_of_new_traces(
    spans: Spans, caller: httpx.AsyncClient, store: HttpEventStore, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The execution keeps the decision either way, so that workers follow it."""
    provider = TracerProvider(sampler=LoomSampler(0.5), shutdown_on_exit=False)
    provider.add_span_processor(SimpleSpanProcessor(exported := InMemorySpanExporter()))
    monkeypatch.setattr(tracing, "_TRACER", provider.get_tracer("loom"))
    monkeypatch.setattr("opentelemetry.sdk.trace.id_generator.random", Random(1))

    for number in range(40):
        start = {"execution_id": f"e{number}", "workflow": "w"}
        await caller.post("/v1/namespaces/shop/executions", json=start, headers={"Idempotency-Key": "k"})

    kept = {head.traceparent or "" for head in (await store.ask(c.ListExecutions(namespace=SHOP))).items}
    recorded = {tracing.trace_of(text) for text in kept if not tracing._is_unsampled(text)}
    assert len(kept) == 40
    assert recorded == set(map(trace_id, exported.get_finished_spans()))
    assert 10 < len(recorded) < 30
