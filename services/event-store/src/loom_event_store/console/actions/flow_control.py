"""The buttons of a queue: pause and resume."""

from __future__ import annotations

from functools import partial

from starlette.responses import Response

from loom.kernel import calls as c
from loom_event_store.console.actions.form import Form
from loom_event_store.console.actions.questions import Choice, Dialog, Question
from loom_event_store.console.buttons import PAUSE_QUEUE, RESUME_QUEUE, Verb
from loom_event_store.console.links import queue_of

_TEXTS = {
    PAUSE_QUEUE: "Workers get no further executions of it. Those that have a worker go on until they park or end.",
    RESUME_QUEUE: "Workers get its executions again, including all that have waited during the pause.",
}


async def _ask(verb: Verb, form: Form) -> Question:
    name = form.require("name")
    return Question(
        title=f"{verb.label} the queue {name}",
        text=_TEXTS[verb],
        back=queue_of(form.namespace, name),
        choices=(Choice(f"{verb.label} it"),),
        commands=(form.commands.format(f"queues {verb.label.lower()}", name),),
    )


async def _act(verb: Verb, form: Form) -> Response:
    name, call = form.require("name"), c.PauseQueue if verb is PAUSE_QUEUE else c.ResumeQueue
    await form.ask(call(namespace=form.namespace, queue=name))
    return form.go_to(queue_of(form.namespace, name))


DIALOGS = tuple(Dialog(verb, partial(_ask, verb), partial(_act, verb)) for verb in _TEXTS)
