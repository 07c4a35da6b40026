"""The decision of an approval. With `alike` in the address, also of the others that ask the same question."""

from __future__ import annotations

from htpy import Node, div, p, span
from starlette.responses import Response

from loom.client.payloads.plain import escape_look_alikes
from loom.errors import AlreadyDecided, Invalid
from loom.ids import ExecutionId, Incarnation, Instant, lenient_dataclass
from loom.kernel import calls as c
from loom.kernel.model.approvals import Approval
from loom.kernel.model.events import EventKind
from loom.kernel.model.raw_json import NULL, RawJson, encode
from loom.kernel.text.events import format_event
from loom.wire.codec import decode_answer
from loom_event_store.console.actions.form import SEEN, Press
from loom_event_store.console.actions.questions import Action, Choice, Question, pin, show_tick
from loom_event_store.console.actions.reports import Report, format_count, show_report
from loom_event_store.console.approvals import (
    ANSWERS,
    identify_question,
    is_yes_or_no,
    may_decide,
    show_approval,
)
from loom_event_store.console.buttons import DECIDE
from loom_event_store.console.forms.fields import Field, make_field
from loom_event_store.console.forms.typed import locate_value, read_value
from loom_event_store.console.links import APPROVALS, link_to, section_of
from loom_servicekit.pages.parts import show_status, show_time

DECISION, SCHEMA = "decision", f"{SEEN}-schema"
NAME = Field(name="by", label="Your name", kind="line", hint="This server has no keys, so it believes you.")
PAGES_MAX = 10  # of one execution's approvals, among which a key is looked for
EVENTS_READ = 200  # the last ones, among which the end of a closed approval is looked for
_OUTCOMES = {"true": "approved", "false": "denied"}


@lenient_dataclass
class SeenApproval:
    execution_id: ExecutionId
    incarnation: Incarnation
    key: str


async def _ask(press: Press) -> Question:
    execution_id, key = ExecutionId(press.require("id")), press.require("key")
    subject, back = f"{key} of {execution_id}", section_of(APPROVALS, press.namespace)
    if (first := await _locate_open(press, execution_id, key)) is None:
        late = "late" in press.query and p(".notice.tone-wanted")["Your decision came too late, and doesn't count."]
        shown = late, await _show_closed(press, execution_id, key)
        return Question(title=subject, text=None, back=back, shown=shown)
    now = (await press.ask(c.ReadStore())).now or first.requested_at
    if not may_decide(press.visit.request, first):
        text = f"Only {' or '.join(first.by)} may decide this, and you are {press.actor}."
        return Question(title=subject, text=text, back=back, shown=show_approval(first, now))
    approvals = await _list_alike(press, first) if "alike" in press.query else [first]
    decision, answers = _make_decision(first.schema), _list_answers(press, first)
    words = answers or [locate_value(decision, press.form) or "DECISION"]
    return Question(
        title=f"Decide {subject if approvals == [first] else format_count(len(approvals), 'approval')}",
        text="The first decision counts, and you can't change it.",
        back=back,
        shown=([_show_one(press, approval, now) for approval in approvals], pin(first.schema, SCHEMA)),
        fields=[*([] if answers else [decision]), *([NAME] if press.caller is None else [])],
        choices=[Choice(*ANSWERS[each], DECISION, each) for each in answers] or [Choice("Decide")],
        commands=[_format_command(press, each, word) for word in words for each in approvals],
    )


def _format_command(press: Press, approval: Approval, decision: str) -> str:
    name = {"as": press.form.get(NAME.name, "").strip() or None}
    return press.commands.format("decide", approval.execution_id, approval.key, decision, **name)


def _list_answers(press: Press, approval: Approval) -> list[str]:
    """Return the decisions that get a button: the one in the address, or else both."""
    chosen = press.query.get(DECISION, "")
    return [] if not is_yes_or_no(approval) else [chosen] if chosen in ANSWERS else [*ANSWERS]


def _make_decision(schema: RawJson) -> Field:
    try:
        return make_field(DECISION, "Decision", schema.parse())
    except (ValueError, RecursionError):
        raise Invalid("the form doesn't have the schema that you saw") from None


def _show_one(press: Press, approval: Approval, now: Instant) -> Node:
    seen = encode(SeenApproval(execution_id=approval.execution_id, incarnation=approval.incarnation, key=approval.key))
    if "alike" not in press.query:
        return show_approval(approval, now), pin(seen)
    return div(".ticked")[show_tick(press, seen, approval.execution_id), show_approval(approval, now)]


async def _act(press: Press) -> Response:
    ticked = [decode_answer(SeenApproval, text.encode()) for text in press.form.getlist(SEEN)]
    if not ticked:
        raise Invalid("no approval is ticked")
    decision = read_value(_make_decision(RawJson(press.form.get(SCHEMA, ""))), press.form) or NULL
    if press.caller is None:
        press.actor = press.form.get(NAME.name, "").strip() or press.actor
    if "alike" not in press.query:
        place = {"id": ticked[0].execution_id, "key": ticked[0].key}
        try:
            await _decide(press, ticked[0], decision)
        except AlreadyDecided:  # the next page names who was first
            place["late"] = "yes"
        return press.go_to(DECIDE.address_in(press.namespace, **place))
    report = Report()
    for seen in ticked:
        with report.count(seen.execution_id):
            await _decide(press, seen, decision)
    title = f"Decided {format_count(report.done, 'approval')}"
    return await show_report(press, title, report, section_of(APPROVALS, press.namespace))


async def _decide(press: Press, seen: SeenApproval, decision: RawJson) -> None:
    head = await press.read_head(seen.execution_id, seen.incarnation)  # a rerun asks again under the same key
    call = c.Decide(
        namespace=press.namespace,
        execution_id=seen.execution_id,
        key=seen.key,
        chain=head.chain,
        decision=escape_look_alikes(decision),
        decided_by=press.actor,
        batch_id=press.idempotency_key,
    )
    await press.ask(call)


async def _locate_open(press: Press, execution_id: ExecutionId, key: str) -> Approval | None:
    cursor = None
    for _ in range(PAGES_MAX):
        page = await press.ask(c.ListApprovals(namespace=press.namespace, execution_id=execution_id, cursor=cursor))
        found = next((each for each in page.items if each.key == key), None)
        if found or (cursor := page.cursor) is None:
            return found
    raise Invalid(f"{execution_id} has too many approvals to find {key}: use loom decide")


async def _list_alike(press: Press, first: Approval) -> list[Approval]:
    """Return those on the page of approvals from which the reader comes."""
    page = await press.ask(c.ListApprovals(namespace=press.namespace, cursor=press.query["alike"] or None))
    return [each for each in page.items if identify_question(each) == identify_question(first)] or [first]


async def _show_closed(press: Press, execution_id: ExecutionId, key: str) -> Node:
    story = await press.ask(c.ReadStory(namespace=press.namespace, execution_id=execution_id, limit=EVENTS_READ))
    for event in reversed(story.events):
        if event.kind == EventKind.EXECUTION_APPROVAL_CLOSED and (form := event.payload.parse())["key"] == key:
            status = _OUTCOMES.get(encode(form["decision"]), form["status"])
            by = f"by {form['decided_by']} " if form["decided_by"] else ""
            when = span[by, show_time(event.recorded_at, story.why.now)]
            badge = show_status(status, "good" if status == "decided" else None)
            return div(".subject")[link_to(story.why.head), badge, when], p(".quiet")[format_event(event)]
    return p[link_to(story.why.head), " doesn't wait for this approval any more."]


ACTION = Action(DECIDE, _ask, _act)
