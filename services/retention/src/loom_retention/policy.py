"""Retention policies: how long ended executions are kept, by final status and namespace."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field

from loom.errors import Invalid
from loom.ids import Instant
from loom.kernel.durations import FORMS, parse_duration
from loom.kernel.forms import GREATEST
from loom.kernel.heads import Status
from loom.kernel.prose.times import show_duration
from loom.retention.policies import ENDINGS, INHERIT, OwnPolicy, RetentionPolicy

SHORT_MS = 60_000  # a shorter time was probably meant in another unit


@dataclass(frozen=True, slots=True, kw_only=True)
class Policies:
    """The default policy, and the namespaces that have their own. `inherited`: their times that are the default's."""

    default: RetentionPolicy
    by_namespace: dict[str, RetentionPolicy]
    inherited: dict[str, tuple[str, ...]] = field(default_factory=dict)

    def of(self, namespace: str) -> RetentionPolicy:
        return self.by_namespace.get(namespace, self.default)


def read_times(own: OwnPolicy) -> dict[str, int | None]:
    """Return the milliseconds of the statuses that the policy doesn't inherit. Raises Invalid for a wrong duration."""
    given = {ending.value: getattr(own, ending.value) for ending in ENDINGS}
    return {name: _read_time(name, time) for name, time in given.items() if time != INHERIT}


def _read_time(name: str, time: int | str | None) -> int | None:
    if not isinstance(time, str):
        return time
    ms = parse_duration(time)
    if ms is None or ms > GREATEST:
        raise Invalid(f"keep.{name}: must be milliseconds, null, or a duration such as {FORMS}", member=f"keep.{name}")
    return ms


def ended_before(keep: RetentionPolicy, ending: Status, now: Instant) -> Instant | None:
    """Return the time before which an execution must have ended to be deleted. None if all are kept."""
    ms = keep.ms_of(ending)
    return None if ms is None or ms > now else Instant(now - ms)


def show_times(keep: RetentionPolicy) -> str:
    """Return each final status with its time: `completed 30d00h, failed forever, ...`."""
    times = {ending.value: keep.ms_of(ending) for ending in ENDINGS}
    return ", ".join(f"{name} {'forever' if ms is None else show_duration(ms)}" for name, ms in times.items())


def list_warnings(policies: Policies) -> Iterator[str]:
    """Yield a sentence for each time that is under a minute, with the setting or the policy that it comes from."""
    for name, short in _list_short(policies.default):
        yield f"LOOM_KEEP_{name.upper()} {short}"
    for namespace, keep in policies.by_namespace.items():
        for name, short in _list_short(keep):
            if name not in policies.inherited.get(namespace, ()):
                yield f"the policy of {namespace} {short}"


def _list_short(keep: RetentionPolicy) -> Iterator[tuple[str, str]]:
    for ending in ENDINGS:
        if (ms := keep.ms_of(ending)) is not None and ms < SHORT_MS:
            found = f"keeps {ending.value} executions for only {show_duration(ms)}"
            yield ending.value, f"{found}: a bare number means milliseconds, so write 30d for 30 days"
