"""The course of a soak: it checks the surfaces, runs the writers, and lets the referee compare."""

from __future__ import annotations

import asyncio
from collections.abc import Callable

from loom.ids import ExecutionId
from loom.kernel import calls as c
from loom.kernel.model.heads import LIVE
from loom.stores.event_store import EventStore
from loom.stores.surfaces import SURFACES
from loom_conformance.harness import Harness, mint
from loom_conformance.soak.desk import list_double_wins
from loom_conformance.soak.findings import Findings
from loom_conformance.soak.processes import OpenStore, Report, run_writers
from loom_conformance.soak.quorum import Quorum
from loom_conformance.soak.referee import find_violations, list_ids
from loom_conformance.soak.repairs import Repairer
from loom_conformance.soak.writer import Ground
from loom_conformance.soak.writes import WRITES
from loom_conformance.subject import Subject

LONG = Quorum(accepted=50, refused=50, takeovers=100)
"""The numbers of writes and takeovers that a full soak test must reach."""
SHORT = Quorum(accepted=5, refused=5, takeovers=10)
"""The numbers of writes and takeovers that a quick soak test must reach."""
LIMIT_S = 1800.0


async def run_soak(
    open_store: OpenStore,
    *,
    writers: int = 3,
    quorum: Quorum = LONG,
    limit_s: float = LIMIT_S,
    show: Callable[[str], None] = lambda progress: None,
) -> Findings:
    """Run a soak with this number of writers: `findings = await run_soak(partial(open_mine, "file"), writers=5)`.

    The soak ends when the quorum is met, at the first violation, or after `limit_s`. `show` gets the progress as a
    text.
    """
    findings = Findings(writers=writers, quorum=quorum)
    async with open_store() as store:
        findings.violations += await _list_unknown_surfaces(store)
        if findings.violations:
            return findings
        harness = Harness(Subject(name="soak", store=store), "soak")
        ground = await prepare_ground(harness)
    await _write(open_store, ground, findings, limit_s, show)
    if findings.violations:
        return findings  # a wrong write explains every difference that the referee could find
    async with open_store() as store:
        harness.store = store
        findings.violations += await find_violations(harness, ground, findings.history)
        desk = await harness.unknown_execution().read_execution(ground.desk)
        findings.violations += await list_double_wins(desk)
        if not findings.violations:
            ids = await list_ids(harness, ground)
            await _end_executions(harness, ground.arena)
            await desk.terminate()
            findings.violations += await Repairer(harness, None).list_inconsistent([*ids, ground.desk.execution_id])
    return findings


async def prepare_ground(harness: Harness) -> Ground:
    """Start the bystander and the desk. The first writer starts the arena."""
    arena = ExecutionId(mint("soak"))
    bystander = await harness.start(execution_id=f"{arena}-bystander")
    desk = await harness.start_unfenced(execution_id=f"desk-{arena}")
    return Ground(arena=arena, bystander=bystander.ref, desk=desk.ref)


async def _end_executions(harness: Harness, prefix: str) -> None:
    """Terminate all executions of the soak, which would otherwise wait for a worker forever."""
    call = c.ListExecutions(namespace=harness.namespace, id_prefix=prefix, statuses=tuple(LIVE))
    while heads := (await harness.store.ask(call)).items:
        for head in heads:
            ref = head.ref
            await harness.store.ask(
                c.Terminate(namespace=ref.namespace, execution_id=ref.execution_id, incarnation=ref.incarnation)
            )


async def _write(
    open_store: OpenStore, ground: Ground, findings: Findings, limit_s: float, show: Callable[[str], None]
) -> None:
    """Run the writers on another thread until the findings are complete, or this task is cancelled."""
    cancelled = False

    def is_enough(report: Report) -> bool:
        findings.add(report)
        show(findings.line)
        return cancelled or bool(findings.violations) or not findings.missing

    try:
        await asyncio.to_thread(run_writers, open_store, ground, findings.writers, is_enough, limit_s=limit_s)
    finally:
        cancelled = True


async def _list_unknown_surfaces(store: EventStore) -> list[str]:
    """Return the surfaces that only the store has, or only the soak. A store in this process has the SDK's table."""
    read_surfaces = getattr(store, "read_surfaces", None)
    offered = {surface.name for surface in (SURFACES if read_surfaces is None else await read_surfaces())}
    unknown = [f"{name}: the soak doesn't know this surface" for name in sorted(offered - WRITES.keys())]
    return unknown + [f"{name}: the store has no such surface" for name in sorted(WRITES.keys() - offered)]
