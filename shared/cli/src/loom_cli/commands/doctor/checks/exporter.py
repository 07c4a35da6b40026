"""Check of the connection to the trace collector."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Mapping

from loom_cli.commands.doctor.checks.findings import Finding, ok, skip, wrong
from loom_servicekit.observing.otlp import PROTOCOL_ADVICE
from loom_servicekit.observing.span_export import is_collected, is_wanted

CHECK = "trace exporter"


async def check_exporter(environ: Mapping[str, str]) -> Finding:
    """Send the collector an empty export."""
    if not is_wanted(environ):
        return skip(CHECK, "no collector is set", "set OTEL_EXPORTER_OTLP_ENDPOINT if the services use one")
    logging.getLogger("opentelemetry").setLevel(logging.CRITICAL)  # a failure is a finding, and printed once
    if await asyncio.to_thread(is_collected, environ):
        return ok(CHECK, "the collector accepted a test export")
    fix = f"check OTEL_EXPORTER_OTLP_* and the network connection; {PROTOCOL_ADVICE}"
    return wrong(CHECK, "the collector did not accept a test export", fix)
