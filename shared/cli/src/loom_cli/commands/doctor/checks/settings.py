"""The service settings that `loom doctor` reads too, from `LOOM_` and the name of the field."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Annotated

from pydantic import Field

from loom.retention.policies import RetentionPolicy
from loom_retention.settings import RetentionSettings
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.database.urls import SCHEME
from loom_servicekit.replicas.sweeps import EVERY_MS
from loom_servicekit.settings import Milliseconds, Pooler
from loom_supervisor.settings import AUDIT_EVENTS_PER_S


@dataclass(frozen=True, slots=True, kw_only=True)
class DoctorSettings:
    """Settings of `loom doctor`. It skips the database and Kafka if their settings are missing."""

    db_url: Annotated[str, Field(pattern=SCHEME)] | None = None  # other faults of the URL are findings
    db_pooler: Pooler = "session"
    kafka: KafkaSettings = field(default_factory=KafkaSettings)
    keep: RetentionPolicy = field(default_factory=RetentionPolicy)
    sweep_ms: Milliseconds = EVERY_MS
    audit_events_per_s: Annotated[int, Field(ge=0)] = AUDIT_EVENTS_PER_S
    retention_every_ms: Milliseconds = RetentionSettings(dev=True).retention_every_ms
