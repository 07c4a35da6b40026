"""The settings of timers, read from `LOOM_` and the field's name."""

from __future__ import annotations

from dataclasses import dataclass, field

from loom.variables import ServiceUrl
from loom_servicekit.bus.settings import KafkaSettings
from loom_servicekit.process.settings import DatabaseServiceSettings
from loom_servicekit.replicas.sweeps import EVERY_MS
from loom_servicekit.settings import Milliseconds, Port


@dataclass(frozen=True, slots=True, kw_only=True)
class TimersSettings(DatabaseServiceSettings):
    """The settings of one timers process."""

    port: Port = 7302
    event_store_url: ServiceUrl = "http://127.0.0.1:7300"
    redrivers: tuple[ServiceUrl, ...] = ()
    """URLs of supervisors, tried in order, for retrying an execution that couldn't be resumed at first. If unset, this
    process leaves the retries to other processes of the timers service."""
    poll_ms: Milliseconds = 5_000
    """How often to look for timers of other processes, and for changed schedules. Timers that this process has already
    seen fire on time."""
    sweep_ms: Milliseconds = EVERY_MS
    kafka: KafkaSettings = field(default_factory=KafkaSettings)
