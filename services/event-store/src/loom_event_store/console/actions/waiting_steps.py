"""The buttons that end a wait early: they run a step's retry now, give the step a result, or end a sleep."""

from __future__ import annotations

from dataclasses import replace

from htpy import Node, input
from starlette.responses import Response

from loom.client.values.plain import escape_look_alikes
from loom.errors import Invalid, NotParked
from loom.ids import ExecutionId, Incarnation, Sequence
from loom.kernel import calls as c
from loom.kernel.model.command_ids import name_in
from loom_event_store.console.actions.form import SEEN, Form
from loom_event_store.console.actions.questions import READABLE, Choice, Dialog, Question
from loom_event_store.console.buttons import GIVE_RESULT, REPEAT, WAKE
from loom_event_store.console.forms.fields import Field
from loom_event_store.console.forms.typed import locate_value, read_value

_RESULT = Field(name="result", label="Result", kind="json", is_required=True, hint=READABLE)


async def _ask_to_repeat(form: Form) -> Question:
    id, step = form.require("id"), form.require("step")
    return Question(
        title=f"Retry {step} now",
        text="The step gets an extra attempt, which its retry policy doesn't count.",
        back=form.address_of(id),
        shown=await _pin_park(form),
        choices=(Choice("Retry it"),),
        commands=(form.commands.format("resume", id, repeat=step),),
    )


async def _repeat(form: Form) -> Response:
    await form.ask(replace(_plan_resume(form), step=form.require("step"), verdict="repeat"))
    return form.go_to(form.address_of(form.require("id")))


async def _ask_for_result(form: Form) -> Question:
    id, step = form.require("id"), form.require("step")
    return Question(
        title=f"Give {step} a result",
        text="The step gets no further attempt. The workflow and the step's undo get this value.",
        back=form.address_of(id),
        shown=await _pin_park(form),
        fields=(_RESULT,),
        choices=(Choice("Give the result"),),
        commands=(form.commands.format("resume", id, result=f"{step}={locate_value(_RESULT, form.data) or 'JSON'}"),),
    )


async def _give_result(form: Form) -> Response:
    result = read_value(_RESULT, form.data)
    call = replace(_plan_resume(form), step=form.require("step"))
    await form.ask(replace(call, verdict="completed", result=result and escape_look_alikes(result)))
    return form.go_to(form.address_of(form.require("id")))


async def _ask_to_wake(form: Form) -> Question:
    id, timer = form.require("id"), form.require("timer")
    if name_in(timer) == "sleep":
        text = "The workflow continues as if the sleep were over. Its other timers keep their times."
    else:
        text = "The workflow gets the error of this timeout, as if the time were up. That can fail the execution."
    return Question(
        title=f"End {timer} now",
        text=text,
        back=form.address_of(id),
        shown=await _pin_park(form),
        choices=(Choice("End it"),),
        commands=(form.commands.format("resume", id, wake=timer),),
    )


async def _wake(form: Form) -> Response:
    await form.ask(replace(_plan_resume(form), wait=form.require("timer"), verdict="completed"))
    return form.go_to(form.address_of(form.require("id")))


async def _pin_park(form: Form) -> Node:
    """Return the hidden field with the open park, so that the button can't end a later wait."""
    head = await form.read_head(form.require("id"))
    if head.park_seq is None:
        raise NotParked(f"{head.execution_id} is {head.display_status}, so it no longer waits")
    return input(type="hidden", name=SEEN, value=f"{int(head.incarnation)} {head.park_seq}")


def _plan_resume(form: Form) -> c.Resume:
    try:
        incarnation, park_seq = map(int, form.data.get(SEEN, "").split())
    except ValueError:
        raise Invalid("the form doesn't name a park: use a button of the console") from None
    return c.Resume(
        namespace=form.namespace,
        execution_id=ExecutionId(form.require("id")),
        incarnation=Incarnation(incarnation),
        park_seq=Sequence(park_seq),
        batch_id=form.idempotency_key,
    )


DIALOGS = (
    Dialog(REPEAT, _ask_to_repeat, _repeat),
    Dialog(GIVE_RESULT, _ask_for_result, _give_result),
    Dialog(WAKE, _ask_to_wake, _wake),
)
