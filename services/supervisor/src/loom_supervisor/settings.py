"""The supervisor's settings, read from `LOOM_` and the field's name."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Annotated

from pydantic import Field

from loom_servicekit.access.settings import AccessSettings, why_closed
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.observing.logs import LogFormat
from loom_servicekit.observing.metric_export import MetricsSettings
from loom_servicekit.observing.span_export import TracingSettings
from loom_servicekit.replicas.sweeps import EVERY_MS
from loom_servicekit.settings import Milliseconds, Port, ServiceUrl

AUDIT_EVENTS_PER_S = 300


@dataclass(frozen=True, slots=True, kw_only=True)
class SupervisorSettings:
    """The settings of one supervisor process.

    `sweep_ms`: how often to scan for work whose hint was lost. `dev`: require no API key, on loopback only.
    `audit_events_per_s`: the budget of the continuous audit; 0 turns it off.
    """

    host: str = "127.0.0.1"
    port: Port = 7301
    event_store_url: ServiceUrl = "http://127.0.0.1:7300"
    timers_url: ServiceUrl = "http://127.0.0.1:7302"
    sweep_ms: Milliseconds = EVERY_MS
    audit_events_per_s: Annotated[int, Field(ge=0)] = AUDIT_EVENTS_PER_S
    kafka: KafkaSettings = field(default_factory=KafkaSettings)
    access: AccessSettings = field(default_factory=AccessSettings)
    tracing: TracingSettings = field(default_factory=TracingSettings)
    metrics: MetricsSettings = field(default_factory=MetricsSettings)
    log: LogFormat | None = None
    dev: bool = False

    def __post_init__(self) -> None:
        if reason := why_closed(self.access, self.host, dev=self.dev):
            raise ValueError(reason)
