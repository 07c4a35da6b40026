"""The event store's settings, read from `LOOM_` and the field's name, limits from `LOOM_LIMITS_` and the limit's."""

from __future__ import annotations

from dataclasses import dataclass, field
from pathlib import Path

from loom.kernel.limits import Limits
from loom_servicekit.access.settings import AccessSettings, why_closed
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.database.urls import DatabaseUrl
from loom_servicekit.http.bodies import BODIES_BYTES
from loom_servicekit.observing.logs import LogFormat
from loom_servicekit.observing.metric_export import MetricsSettings
from loom_servicekit.observing.span_export import TracingSettings
from loom_servicekit.settings import Pooler, Port, ServiceUrl


@dataclass(frozen=True, slots=True, kw_only=True)
class EventStoreSettings:
    """The settings of one event store process.

    `data`: the folder of the SQLite file. Not used if `db_url` is set, the URL of a Postgres database for the
    application's role. `db_pooler`: the mode of the pooler in front of that database. `dev`: require no API key, on
    loopback only. `bodies_bytes`: the size of all request bodies in memory at the same time. `retention_url`: the
    service to which retention's calls are forwarded. `trace_url`: the address of Jaeger for the console's links, or
    that of a trace in another viewer, with `{trace_id}` in it.
    """

    host: str = "127.0.0.1"
    port: Port = 7300
    data: Path = Path("loom-data")
    db_url: DatabaseUrl | None = field(default=None, repr=False)
    db_pooler: Pooler = "session"
    retention_url: ServiceUrl | None = None
    trace_url: ServiceUrl | None = None
    kafka: KafkaSettings = field(default_factory=KafkaSettings)
    access: AccessSettings = field(default_factory=AccessSettings)
    tracing: TracingSettings = field(default_factory=TracingSettings)
    metrics: MetricsSettings = field(default_factory=MetricsSettings)
    log: LogFormat | None = None
    dev: bool = False
    bodies_bytes: int = BODIES_BYTES
    limits: Limits = field(default_factory=Limits)

    def __post_init__(self) -> None:
        if reason := why_closed(self.access, self.host, dev=self.dev):
            raise ValueError(reason)

    @property
    def body_bytes(self) -> int:
        """The size limit of one request body, which is JSON or a transcript."""
        return max(self.limits.json_bytes, self.limits.transcript_bytes)
