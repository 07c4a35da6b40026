"""Programs keep working: nothing that a release made public is removed or narrowed."""

from __future__ import annotations

import sys
from functools import cache
from importlib import import_module
from pathlib import Path

import pytest

import loom
from loom.kernel.model.replay_rules import REPLAY
from loom.testing import Loom, run_virtually
from tests.compatibility.records import RECORDS, read_released
from tests.compatibility.surface.facts import collect, list_breaks
from tests.compatibility.surface.parts import PARTS
from tests.compatibility.surface.python import list_members
from tests.fixtures import forking

DEFINED_IN = {
    "loom.client.approvals": "DecidedApproval OpenApproval",
    "loom.client.background": "wait",
    "loom.client.budgets": "Balance",
    "loom.client.cancels": "CancelMatch CancelPreview CancelReport",
    "loom.client.event_store": "HttpEventStore",
    "loom.client.executions": "Client Execution LogEvent Outcome",
    "loom.client.following": "StepUpdate",
    "loom.client.schedules": "Firing Schedule",
    "loom.client.timings": "Cron Every",
    "loom.client.values": "Codec",
    "loom.client.workflow_ref": "StartOptions WorkflowRef workflow_ref",
    "loom.worker.approvals": "Decided",
    "loom.worker.checkpoint": "Checkpoint",
    "loom.worker.context": "ChildHandle Context",
    "loom.worker.rates": "Rate",
    "loom.worker.received": "Received",
    "loom.worker.registry": "Workflow workflow",
    "loom.worker.requests": "Request",
    "loom.worker.retry": "Retry",
    "loom.worker.runner": "Worker run_worker",
    "loom.worker.steps": "Step step",
    "loom.worker.this_step": "ThisStep this_step",
    "loom.worker.warm": "Warm",
}
"""The modules in which the release 0.3.0 defines the public names of the client and the worker."""


@cache
def read_part(part: str) -> dict:
    """Return this part of today's surface."""
    return collect(PARTS[part]())


@pytest.mark.parametrize("part", PARTS)
@pytest.mark.parametrize("record", RECORDS, ids=lambda record: record.name)
def test_surface_of_the_release_is_kept(record: Path, part: str) -> None:
    """If this fails, keep the old form beside the new one. Don't change the record."""
    breaks = list_breaks(read_released(record, part), read_part(part))

    if breaks:
        pytest.fail("\n".join([f"These changes break programs of the release {record.name}:", *breaks]), pytrace=False)


@pytest.mark.parametrize(
    "path", ["heads.Head", "heads.Status", "calls.auditing.AuditFinding", "calls.auditing.Repaired"]
)
def test_path_in_an_earlier_reference_can_be_imported(path: str) -> None:
    """These classes have moved since the API reference showed their modules."""
    module, _, name = f"loom.kernel.{path}".rpartition(".")
    program = f"from {module} import {name}; import {module}; assert {module}.{name} is {name}"

    forking.run([sys.executable, "-c", program], check=True)


@pytest.mark.parametrize("module", DEFINED_IN)
def test_public_name_stays_in_its_module(module: str) -> None:
    """Programs import these paths for annotations, and a stored value names the module of its class."""
    homes = {getattr(import_module(module), name).__module__ for name in DEFINED_IN[module].split()}

    assert homes == {module}


def test_context_shows_only_the_users_api() -> None:
    """An editor offers every member without an underscore. `list_members` leaves out those that are internal."""
    shown, hidden = set(), []

    @loom.workflow
    async def look(ctx: loom.Context) -> None:
        shown.update(name for name in dir(ctx) if not name.startswith("_"))
        hidden.append(ctx.replay)

    async def run() -> None:
        async with Loom() as env:
            env.work(look)
            await (await env.client.start(look)).result()

    run_virtually(run)

    assert {"sleep", "execution"} <= shown <= set(list_members(loom.Context))
    assert hidden == [REPLAY], "a released name still works"
