"""The service settings that `loom doctor` reads too, from `LOOM_` and the name of the field."""

from __future__ import annotations

from dataclasses import dataclass, field

from loom_retention.settings import RetentionSettings
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.replicas.sweeps import EVERY_MS
from loom_servicekit.settings import DatabaseUrl, Milliseconds, Pooler


@dataclass(frozen=True, slots=True, kw_only=True)
class DoctorSettings:
    """Settings of `loom doctor`. It skips the database and Kafka if their settings are missing."""

    db_url: DatabaseUrl | None = None
    db_pooler: Pooler = "session"
    kafka: KafkaSettings = field(default_factory=KafkaSettings)
    sweep_ms: Milliseconds = EVERY_MS
    retention_every_ms: Milliseconds = RetentionSettings(dev=True).retention_every_ms
