"""A soak without processes: one writer on a store in memory, in virtual time."""

from __future__ import annotations

from collections.abc import Callable
from random import Random
from typing import Any

from loom.clock import ManualClock
from loom.errors import LoomError
from loom.stores.memory import MemoryEventStore
from loom_conformance import Subject
from loom_conformance.harness import Harness
from loom_conformance.soak import SHORT, Findings
from loom_conformance.soak.course import prepare_ground
from loom_conformance.soak.referee import find_violations
from loom_conformance.soak.writer import Writer

TURNS = 400
"""Far more turns than the quorum needs. A broken store may never let a writer meet it."""


async def soak_in_process(open_store: Callable[..., Any] = MemoryEventStore, seed: int = 1) -> Findings:
    """Run a soak in its short form. Like one with processes, it ends at the first violation."""
    clock = ManualClock()
    subject = Subject(name="memory", store=open_store(clock), clock=clock)
    harness = Harness(subject, "soak")
    ground = await prepare_ground(harness)
    findings = Findings(writers=1, quorum=SHORT)
    writer = Writer(subject, ground, findings.add, Random(seed))
    try:
        for _ in range(TURNS):
            if findings.violations or not findings.missing:
                break
            await writer.take_turn()
    except LoomError as error:
        findings.add(f"the writer failed: {error.code}: {error}")
    if not findings.violations:
        findings.violations += await find_violations(harness, ground, findings.history)
    return findings
