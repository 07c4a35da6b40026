"""The check of stored schedules against new code. A deploy may set a schedule again, so the check only warns."""

from __future__ import annotations

from collections.abc import AsyncIterator

from loom.client.schedules import list_schedules
from loom.client.values import Codec
from loom.client.values.converter import Packed
from loom.ids import Namespace, WorkflowKey
from loom.kernel import calls as c
from loom.stores.event_store import EventStore
from loom_cli.commands.replay.child import Code
from loom_cli.commands.replay.processes import Replayer
from loom_cli.commands.replay.replay_check import locate_highest
from loom_cli.commands.replay.verdicts import InputJob, Result
from loom_cli.frame.values import open_values


async def list_unfit_schedules(
    store: EventStore,
    namespace: Namespace,
    queue: str | None,
    replayer: Replayer,
    code: Code,
    codec: Codec | None,
) -> AsyncIterator[str]:
    """Yield a warning for each schedule whose arguments would lose their meaning."""
    workflows = code.workflows
    async for schedule in _list_schedules(store, namespace):
        name, version = schedule.start.workflow, schedule.start.code_version
        if queue not in (None, schedule.start.queue):
            continue
        workflow = locate_highest(name, workflows) if version is None else str(WorkflowKey(name, version))
        if workflow is None or workflow not in workflows:
            continue
        try:
            input = await _read_input(store, schedule, codec)
        except Exception as error:  # a codec may raise anything
            yield f"the schedule {schedule.name} wasn't checked: {type(error).__name__}: {error}"
            continue
        verdict = input and await replayer.judge(InputJob(workflow=workflow, input=input, has_codec=codec is not None))
        for warning in verdict.warnings if verdict else ():
            yield f"the schedule {schedule.name}: {warning}"
        if verdict and verdict.result is Result.DIFFERS:
            yield f"set the schedule {schedule.name} again with this code, or its executions block: {verdict.detail}"


async def _list_schedules(store: EventStore, namespace: Namespace) -> AsyncIterator[c.ScheduleState]:
    async for shown in list_schedules(store, c.ListSchedules(namespace=namespace)):
        yield shown.schedule


async def _read_input(store: EventStore, listed: c.ScheduleState, codec: Codec | None) -> Packed | None:
    """Return the decoded input, which a list leaves out. None if the input has no note, and so no names."""
    start = (await store.ask(c.ReadSchedule(namespace=listed.namespace, name=listed.name))).schedule.start
    values = open_values(store, listed.namespace, codec)
    return None if start.types is None else Packed(await values.read(start.input), await values.read(start.types))
