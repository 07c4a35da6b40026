"""Retention policies: how long ended executions are kept, by final status, workflow and namespace."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import asdict, dataclass, field, replace

from loom.errors import Invalid
from loom.ids import Instant
from loom.kernel.model.heads import Status
from loom.kernel.model.times import FORMS, parse_duration
from loom.kernel.store.validation import GREATEST
from loom.retention.policies import ENDINGS, INHERIT, OwnPolicy, RetentionPolicy, show_time

SHORT_MS = 60_000  # a shorter time was probably meant in another unit

Times = dict[str, int | None]
"""Milliseconds by final status, None for forever. The statuses that are missing are inherited."""


@dataclass(frozen=True, slots=True)
class Target:
    """The executions that a policy is for: a workflow of a namespace, a whole namespace, or all."""

    namespace: str | None = None
    workflow: str | None = None

    @property
    def is_namespace(self) -> bool:
        return self.namespace is not None and self.workflow is None

    def __str__(self) -> str:
        if self.workflow is not None:
            return f"the policy of the workflow {self.workflow} in {self.namespace}"
        return "the default policy" if self.namespace is None else f"the policy of {self.namespace}"


@dataclass(frozen=True, slots=True)
class Rule:
    """The time for one final status, None for forever, and the policy or setting that it comes from."""

    ending: Status
    ms: int | None
    source: str

    def ended_before(self, now: Instant) -> Instant:
        """Return the time before which an execution must have ended to be deleted. It is 0 if all are kept."""
        return Instant(0 if self.ms is None else max(0, now - self.ms))

    def __str__(self) -> str:
        return f"{self.source} ({self.ending}: {show_time(self.ms)})"


@dataclass(frozen=True, slots=True, kw_only=True)
class Policies:
    """The service's settings, and the times that were set for each target."""

    settings: RetentionPolicy
    own: Mapping[Target, Times] = field(default_factory=dict)

    def rule_of(self, target: Target, ending: Status) -> Rule:
        """Return the rule of the narrowest policy that has a time for this final status."""
        for wider in (target, Target(target.namespace), Target()):
            if ending.value in (times := self.own.get(wider, {})):
                return Rule(ending, times[ending.value], str(wider))
        return Rule(ending, self.settings.ms_of(ending), f"the setting LOOM_KEEP_{ending.name}")

    def of(self, target: Target) -> RetentionPolicy:
        """Return all times of a target, own and inherited."""
        return RetentionPolicy(**{ending.value: self.rule_of(target, ending).ms for ending in ENDINGS})

    def change(self, target: Target, times: Times | None) -> Policies:
        """Return these policies with other times for one target. None removes its policy."""
        others = {each: own for each, own in self.own.items() if each != target}
        return replace(self, own=others if times is None else {**others, target: times})

    def within(self, namespace: str) -> Policies:
        """Return these policies without those of other namespaces."""
        return replace(
            self, own={target: own for target, own in self.own.items() if target.namespace in (None, namespace)}
        )


def read_times(own: OwnPolicy) -> Times:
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


def show_times(keep: RetentionPolicy) -> str:
    """Return each final status with its time: `completed 30d, failed forever, ...`."""
    return ", ".join(f"{name} {show_time(ms)}" for name, ms in asdict(keep).items())


def list_warnings(policies: Policies) -> Iterator[str]:
    """Yield a sentence for each time that is under a minute, with the setting or the policy that it comes from."""
    for name, short in _list_short(asdict(policies.settings)):
        yield f"LOOM_KEEP_{name.upper()} {short}: if you meant days, write a time such as 30d"
    for target, times in policies.own.items():
        for _, short in _list_short(times):
            yield f"{target} {short}: if you meant days, write a time such as 30d"


def _list_short(times: Times) -> Iterator[tuple[str, str]]:
    for name, ms in times.items():
        if ms is not None and ms < SHORT_MS:
            yield name, f"keeps {name} executions for only {show_time(ms)}"
