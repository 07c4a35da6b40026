"""Retention's settings, read from `LOOM_` and the field's name, `keep` from `LOOM_KEEP_` and the final status."""

from __future__ import annotations

from dataclasses import dataclass, field
from pathlib import Path

from loom.retention.policies import ENDINGS, RetentionPolicy
from loom_retention.archive.settings import Location, S3Settings
from loom_servicekit.access.settings import AccessSettings, why_closed
from loom_servicekit.database.urls import DatabaseUrl
from loom_servicekit.observing.logs import LogFormat
from loom_servicekit.observing.metric_export import MetricsSettings
from loom_servicekit.observing.span_export import TracingSettings
from loom_servicekit.settings import Milliseconds, Pooler, Port, ServiceUrl

DEFAULT_DATA = Path("loom-data")


@dataclass(frozen=True, slots=True, kw_only=True)
class RetentionSettings:
    """The settings of one retention process.

    `keep`: how long to keep ended executions, by final status. `archive`: the folder or bucket that gets
    logs before they are deleted. If not set, nothing is archived. `data`: the folder of the SQLite file. Not used if
    `db_url` is set, the URL of a Postgres database for the application's role. `db_pooler`: the mode of the pooler in
    front of that database. `dev`: require no API key, on loopback only.
    """

    host: str = "127.0.0.1"
    port: Port = 7303
    data: Path = DEFAULT_DATA
    db_url: DatabaseUrl | None = field(default=None, repr=False)
    db_pooler: Pooler = "session"
    event_store_url: ServiceUrl = "http://127.0.0.1:7300"
    archive: Location | None = None
    s3: S3Settings = field(default_factory=S3Settings)
    keep: RetentionPolicy = field(default_factory=RetentionPolicy)
    retention_every_ms: Milliseconds = 3_600_000
    access: AccessSettings = field(default_factory=AccessSettings)
    tracing: TracingSettings = field(default_factory=TracingSettings)
    metrics: MetricsSettings = field(default_factory=MetricsSettings)
    log: LogFormat | None = None
    dev: bool = False

    @property
    def has_default_file(self) -> bool:
        """True if no setting says where the policies are, so that they are in a SQLite file of the current folder."""
        return self.db_url is None and self.data == DEFAULT_DATA

    def __post_init__(self) -> None:
        if reason := why_closed(self.access, self.host, dev=self.dev):
            raise ValueError(reason)
        if negative := [f"LOOM_KEEP_{ending.name}" for ending in ENDINGS if (self.keep.ms_of(ending) or 0) < 0]:
            raise ValueError(
                f"{', '.join(negative)}: the time can't be negative: to keep executions forever, use 36500d"
            )
