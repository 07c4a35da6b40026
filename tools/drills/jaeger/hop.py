"""The trace of a start that enters at the wrong shard."""

from __future__ import annotations

import time
from collections.abc import Sequence

import httpx

from tests.fixtures.jaeger import Jaeger, Span
from tests.fixtures.shard_stacks import join_shards, running_shard, url_of

WITHIN_S = 30


def trace_hop(jaeger: Jaeger) -> str | None:
    """Run two shards, start an execution of one at the other, and return what `await_hop` does."""
    roles, environ = ["event-store"], {**jaeger.environ, "LOOM_TRACING_RATIO": "1"}
    with running_shard("main", roles, environ) as main, running_shard("b", roles, environ) as b:
        join_shards({"main": main, "b": b})
        url = f"{url_of(main)}/v1/namespaces/b/workflows/hello"
        httpx.post(url, trust_env=False, timeout=WITHIN_S).raise_for_status()
        return await_hop(jaeger, "b")


def await_hop(jaeger: Jaeger, shard: str) -> str | None:
    """Describe a trace with a whole hop to this shard. Return None if Jaeger gets none in time."""
    deadline = time.monotonic() + WITHIN_S
    while time.monotonic() < deadline:
        for trace in jaeger.find("event-store", {"loom.shard": shard}, limit=10):
            if hop := _locate_hop(jaeger.read_trace(trace)):
                return f"trace {trace} has `{hop.name}` as received, as forwarded to {shard}, and as served there"
        time.sleep(0.5)
    return None


def _locate_hop(spans: Sequence[Span]) -> Span | None:
    """Return the span of a hop whose parent and child are the same request, in an event store each."""
    for hop in (span for span in spans if "loom.shard" in span.attributes):
        same = [span for span in spans if (span.service, span.name) == ("event-store", hop.name)]
        if any(span.span_id == hop.parent_id for span in same) and any(span.parent_id == hop.span_id for span in same):
            return hop
    return None
