"""A user's program with its own providers of OpenTelemetry: `python program.py URL`. Prints what they got, as JSON."""

from __future__ import annotations

import asyncio
import json
import os
import sys

from opentelemetry import metrics, trace
from opentelemetry.sdk.metrics import MeterProvider
from opentelemetry.sdk.metrics.export import InMemoryMetricReader
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter

import loom


@loom.step
async def greet(name: str) -> str:
    """Return a greeting."""
    return f"Hello, {name}!"


@loom.workflow
async def hello(ctx: loom.Context, name: str) -> str:
    """Run a step, then park and resume."""
    greeting = await greet(name)
    await ctx.sleep(1)
    return greeting


async def run_hello(url: str) -> str:
    """Start the workflow beside a worker, and return its result."""
    worker = loom.Worker(url, [hello], poll_wait_ms=1_000)
    async with loom.Client(url) as client, asyncio.TaskGroup() as tasks:
        tasks.create_task(worker.run())
        with trace.get_tracer("program").start_as_current_span("request"):
            result = await (await client.start(hello, "world")).result()
        worker.stop()
    return result


if __name__ == "__main__":
    exporter, reader, provider = InMemorySpanExporter(), InMemoryMetricReader(), TracerProvider()
    provider.add_span_processor(SimpleSpanProcessor(exporter))
    trace.set_tracer_provider(provider)
    metrics.set_meter_provider(MeterProvider([reader]))
    result = asyncio.run(run_hello(sys.argv[1]))
    with open(os.devnull, "wb", buffering=0) as unbuffered:
        unbuffered.write(b"The watcher of mistakes sees this call, and must not crash Python 3.12 at it.")
    data = reader.get_metrics_data()
    scopes = [scope for resource in (data.resource_metrics if data else ()) for scope in resource.scope_metrics]
    spans = sorted({span.name for span in exporter.get_finished_spans()})
    names = [metric.name for scope in scopes for metric in scope.metrics]
    print(json.dumps({"result": result, "spans": spans, "metrics": names}))
