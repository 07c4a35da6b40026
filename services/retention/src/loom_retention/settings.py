"""Retention's settings, read from `LOOM_` and the field's name, `keep` from `LOOM_KEEP_` and the final status."""

from __future__ import annotations

from dataclasses import dataclass, field

from loom.buckets.settings import Location, S3Settings
from loom.retention.policies import ENDINGS, RetentionPolicy
from loom.variables import ServiceUrl
from loom_servicekit.process.settings import DEFAULT_DATA, DatabaseServiceSettings
from loom_servicekit.settings import Milliseconds, Port


@dataclass(frozen=True, slots=True, kw_only=True)
class RetentionSettings(DatabaseServiceSettings):
    """The settings of one retention process."""

    port: Port = 7303
    event_store_url: ServiceUrl = "http://127.0.0.1:7300"
    archive: Location | None = None
    """Folder or `s3://BUCKET/PREFIX` of the archive. If unset, executions are deleted without a copy."""
    large_values: Location | None = None
    """Folder or `s3://BUCKET/PREFIX` of values over 16 MiB, as for clients and workers. If unset, retention deletes no
    values from the folder or bucket."""
    s3: S3Settings = field(default_factory=S3Settings)
    keep: RetentionPolicy = field(default_factory=RetentionPolicy)
    retention_every_ms: Milliseconds = 3_600_000
    """How often to look for executions to delete."""

    @property
    def has_default_file(self) -> bool:
        """True if no setting says where the policies are, so that they are in a SQLite file of the current folder."""
        return self.db_url is None and self.data == DEFAULT_DATA

    def __post_init__(self) -> None:
        DatabaseServiceSettings.__post_init__(self)  # `super()` fails in a dataclass with slots
        if negative := [f"LOOM_KEEP_{ending.name}" for ending in ENDINGS if (self.keep.ms_of(ending) or 0) < 0]:
            raise ValueError(
                f"{', '.join(negative)}: the time can't be negative: to keep executions forever, use 36500d"
            )
