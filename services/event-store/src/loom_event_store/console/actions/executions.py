"""A treatment as an action: for the execution that the address names with `id`, or for its `group`."""

from __future__ import annotations

from functools import partial

from htpy import Element, div, span
from starlette.responses import Response

from loom.errors import Invalid, Refused
from loom.kernel.model.heads import Head
from loom.kernel.model.raw_json import encode
from loom.wire.codec import decode_answer
from loom_event_store.console.actions import bulk
from loom_event_store.console.actions.action import TREATMENTS, Seen, Send, Treatment
from loom_event_store.console.actions.form import SEEN, Press
from loom_event_store.console.actions.questions import Action, Choice, Question, pin
from loom_event_store.console.actions.reports import Report, show_report
from loom_event_store.console.forms.typed import read_value
from loom_event_store.console.links import address_of, link_to
from loom_servicekit.pages.parts import show_status


async def _ask(treatment: Treatment, press: Press) -> Question:
    if "group" in press.query:
        return await bulk.ask(treatment, press)
    head = await press.read_head(press.require("id"))
    title, back = treatment.title.format(head.execution_id), address_of(head)
    try:
        prospect = await treatment.foresee(press, head)
    except Refused as error:
        return Question(title=title, text=f"{error.detail}.", back=back, shown=_show_subject(head))
    except Invalid as error:
        if type(error) is not Invalid or not (command := treatment.format_other_command(press, head.execution_id)):
            raise
        text = f"{error.detail}. Use the command below."
        return Question(title=title, text=text, back=back, shown=_show_subject(head), commands=(command,))
    return Question(
        title=title,
        text=treatment.text,
        back=back,
        shown=(_show_subject(head), prospect.details, pin(encode(prospect.seen))),
        fields=treatment.fields,
        note=treatment.note,
        choices=(Choice(f"{treatment.verb.name.capitalize()} it", treatment.look),),
        commands=(treatment.format_command(press, head.execution_id),),
    )


def _show_subject(head: Head) -> Element:
    return div(".subject")[link_to(head), show_status(head.display_status), span(".quiet")[head.workflow_key]]


async def _act(treatment: Treatment, press: Press) -> Response:
    for field in treatment.fields:
        read_value(field, press.form)
    runs = [decode_answer(Seen, text.encode()) for text in press.form.getlist(SEEN)]
    if "group" in press.query:
        return await bulk.act(treatment, press, runs)
    if len(runs) != 1:
        raise Invalid("the form doesn't name the run that you saw")
    await treatment.apply(press, runs[0])
    back = press.address_of(runs[0].execution_id)
    if isinstance(treatment, Send):  # the execution's page doesn't change while the message is in the inbox
        return await show_report(press, treatment.done.format(runs[0].execution_id), Report(), back)
    return press.go_to(back)


ACTIONS = tuple(Action(each.verb, partial(_ask, each), partial(_act, each)) for each in TREATMENTS)
