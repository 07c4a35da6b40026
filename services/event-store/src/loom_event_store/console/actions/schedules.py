"""The buttons of a schedule: pause, resume and run now."""

from __future__ import annotations

from htpy import Node, a, div, span
from starlette.responses import Response

from loom.errors import UnchangedMismatch
from loom.kernel import calls as c
from loom.kernel.model.raw_json import encode
from loom.kernel.schedules.text import format_holder
from loom.kernel.store.digests import digest_of_text
from loom_event_store.console.actions.form import SEEN, Press
from loom_event_store.console.actions.questions import Action, Choice, Question, pin
from loom_event_store.console.buttons import PAUSE_SCHEDULE, RESUME_SCHEDULE, RUN_SCHEDULE
from loom_event_store.console.forms.fields import Field
from loom_event_store.console.links import schedule_of
from loom_servicekit.pages.parts import show_status

REASON = Field(name="reason", label="Reason", kind="line", hint="Other operators see it beside the schedule.")
FORCE = "force"


async def _ask_pause(press: Press) -> Question:
    shown, name = await _read(press), press.require("name")
    return Question(
        title=f"Pause {name}",
        text="Its times pass without a start, and don't start later. Running executions and a backfill go on.",
        back=schedule_of(press.namespace, name),
        shown=_show(shown),
        fields=(REASON,),
        choices=(Choice("Pause it"),),
        commands=(press.commands.format("schedule pause", name, reason=press.form.get(REASON.name) or None),),
    )


async def _pause(press: Press) -> Response:
    name = await _check_unchanged(press)
    await press.ask(c.PauseSchedule(namespace=press.namespace, name=name, reason=press.form.get(REASON.name) or None))
    return press.go_to(schedule_of(press.namespace, name))


async def _ask_resume(press: Press) -> Question:
    shown, name = await _read(press), press.require("name")
    return Question(
        title=f"Resume {name}",
        text="It continues with its next time. The times of the pause don't start.",
        back=schedule_of(press.namespace, name),
        shown=_show(shown),
        note=shown.schedule.note and f"It was paused with the reason: {shown.schedule.note}",
        choices=(Choice("Resume it"),),
        commands=(press.commands.format("schedule resume", name),),
    )


async def _resume(press: Press) -> Response:
    name = await _check_unchanged(press)
    await press.ask(c.ResumeSchedule(namespace=press.namespace, name=name))
    return press.go_to(schedule_of(press.namespace, name))


async def _ask_run(press: Press) -> Question:
    shown, name = await _read(press), press.require("name")
    has_ended = shown.last_status in (None, "completed", "failed", "cancelled", "deleted")
    overlaps = not has_ended and shown.schedule.timing.overlap != "allow"
    holder = f"{format_holder(shown.schedule, shown.last_status)}, and the schedule allows no overlap."
    return Question(
        title=f"Run {name} now",
        text=f"This starts {shown.schedule.start.workflow} once. The times of the schedule don't change.",
        back=schedule_of(press.namespace, name),
        shown=(_show(shown), overlaps and div(".notice.tone-wanted")[holder]),
        choices=(Choice("Run it anyway", "primary danger", FORCE, "yes") if overlaps else Choice("Run it"),),
        commands=(press.commands.format("schedule run", name, force=overlaps),),
    )


async def _run(press: Press) -> Response:
    name = await _check_unchanged(press)
    call = c.RunSchedule(
        namespace=press.namespace, name=name, force=FORCE in press.form, batch_id=press.idempotency_key
    )
    return press.go_to(press.address_of((await press.ask(call)).execution.execution_id))


async def _read(press: Press) -> c.ShownSchedule:
    return await press.ask(c.ReadSchedule(namespace=press.namespace, name=press.require("name")))


def _show(shown: c.ShownSchedule) -> Node:
    schedule = shown.schedule
    link = a(href=schedule_of(schedule.namespace, schedule.name))[schedule.name]
    return div(".subject")[link, show_status(shown.status), span(".quiet")[shown.when]], pin(_digest(schedule))


async def _check_unchanged(press: Press) -> str:
    """Return the schedule's name. Raises UnchangedMismatch if it isn't defined as the reader saw it."""
    schedule = (await _read(press)).schedule
    if press.form.get(SEEN) != _digest(schedule):
        raise UnchangedMismatch(f"{schedule.name} was redefined after you were asked")
    return schedule.name


def _digest(schedule: c.ScheduleState) -> str:
    return digest_of_text(encode([schedule.incarnation, schedule.timing, schedule.start]))


ACTIONS = (
    Action(PAUSE_SCHEDULE, _ask_pause, _pause),
    Action(RESUME_SCHEDULE, _ask_resume, _resume),
    Action(RUN_SCHEDULE, _ask_run, _run),
)
