"""An action on the executions that a list shows. Each request acts on one portion, which is a page of that list.

The reader confirms the first portion run by run. They may also confirm the older ones unseen, as the list was at
that time. Executions that have changed their status since then are left alone.
"""

from __future__ import annotations

from collections.abc import Sequence
from urllib.parse import parse_qsl, urlencode

from htpy import Node, a, button, p
from htpy import form as form_element
from starlette.responses import Response

from loom.client.cleanups import Cleanups
from loom.client.families import Families
from loom.errors import IllegalTransition, Invalid
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.model.raw_json import encode
from loom.kernel.text.times import show_second
from loom_event_store.console.actions.action import Action, Preview, Seen
from loom_event_store.console.actions.form import SEEN, Form
from loom_event_store.console.actions.questions import Choice, Question, pin, show_rows, show_tick
from loom_event_store.console.actions.reports import Report, format_count, show_left, show_report
from loom_event_store.console.links import link_to, listing_of
from loom_event_store.console.listing import Filter, read_listing

AT, CURSOR, EXTENT, DONE = (f"{SEEN}-{name}" for name in ("at", "cursor", "extent", "done"))
"""The fields with the time of the question, the next portion, the reader's choice, and the count so far."""
ALL = "all"  # the extent of the ticked runs and the older ones
REST = "rest"  # the extent of only the older ones
WARNINGS_MAX = 5


async def ask(action: Action, form: Form) -> Question:
    """Show the first portion."""
    now = (await form.ask(c.ReadStore())).now or Instant(0)
    heads, cursor = await _read_portion(form, form.query.get("cursor"))
    report = Report()
    found = list[tuple[Head, Preview]]()
    choices: dict[str | None, Node] = {}  # one for all executions with the same doubt
    families = _open_families(action, form)
    for head in heads:
        with report.count(head.execution_id):
            await _check_topmost(form, families, head)
            preview = await action.preview(form, head)
            choices.setdefault(preview.doubt, preview.choice)
            found.append((head, _require_sure(preview)))
    warnings = list(dict.fromkeys(warning for _, preview in found for warning in preview.warnings))
    if not found and any(choices.values()):
        # The reader's choice can still settle the doubts, so a count of 0 would mislead.
        count = "this group"
    elif cursor:
        count = f"{format_count(len(found))} or more"
    else:
        count = format_count(len(found))
    asked = {field.name: field for _, preview in found for field in preview.fields}
    text = next((preview.text for _, preview in found if preview.text), action.text)
    filters = ", ".join(
        "same cause" if name == "cause" else f"{name} {value}" for name, value in _read_filters(form).items()
    )
    can_act = bool(found or cursor)  # older executions may qualify even if none of this portion does
    return Question(
        title=action.title.format(count),
        text=f"{text} This group has the {filters}." if heads else f"No execution has the {filters}.",
        back=_address_list(form),
        shown=(
            [p(".notice.tone-bad")[warning] for warning in warnings[:WARNINGS_MAX]],
            list(choices.values()),
            _show_portion(action, form, found),
            show_left(form, report),
            pin(str(now), AT),
            _pin_next(cursor),
        ),
        fields=(*action.fields, *asked.values()) if can_act else (),
        remark=cursor and _explain_rest(form, now),
        choices=_list_choices(action, form, has_some=bool(found), has_more=cursor is not None),
        commands=[action.format_command(form, preview.seen) for _, preview in found],
    )


def _show_portion(action: Action, form: Form, found: Sequence[tuple[Head, Preview]]) -> Node:
    columns = ("Include", "Execution", "Workflow", *action.columns)
    rows = [
        (show_tick(form, encode(each.seen), head.execution_id), link_to(head), head.workflow_key, *each.cells)
        for head, each in found
    ]
    return rows and show_rows("Executions", columns, rows)


def _list_choices(action: Action, form: Form, *, has_some: bool, has_more: bool) -> list[Choice]:
    verb = action.verb.name.capitalize() + (" to" if action.verb.call is c.Send else "")
    choices = [Choice(f"{verb} the ticked ones", action.look)] if has_some or has_more else []
    if has_more and _is_datable(form):
        choices.append(Choice(f"{verb} these and all older ones", "danger", EXTENT, ALL))
    return choices


def _explain_rest(form: Form, now: Instant) -> str:
    if not _is_datable(form):
        return "The group may have older executions. You can confirm them on the next page."
    return (
        "The group may have older executions. You can confirm them on the next page, or all at once and unseen. "
        f"Those that join the group after {show_second(now)} are left alone."
    )


def _is_datable(form: Form) -> bool:
    """A running execution can get a tag at any time, and the store doesn't record when."""
    filters = _read_filters(form)
    return "tag" not in filters or filters.get("status") in ("failed", "cancelled")


async def act(action: Action, form: Form, ticked: Sequence[Seen]) -> Response:
    """Act on the ticked runs or the next portion, and lead to the portion after that."""
    report = Report(done=_read_number(form, DONE))
    cursor = form.data.get(CURSOR)
    if form.data.get(EXTENT) == REST:
        heads, cursor = await _read_portion(form, cursor)
        families = _open_families(action, form)
        for head in heads:
            with report.count(head.execution_id):
                await _check_topmost(form, families, head)
                _check_unchanged(head, _read_number(form, AT))
                await action.apply(form, _require_sure(await action.preview(form, head)).seen)
    for seen in ticked:
        with report.count(seen.execution_id):
            await action.apply(form, seen)
    rest = cursor and _show_rest(action, form, cursor, report.done)
    return await show_report(form, action.done.format(format_count(report.done)), report, _address_list(form), rest)


def _check_unchanged(head: Head, asked_at: int) -> None:
    if head.status_at > asked_at:
        raise IllegalTransition(f"it became {head.display_status} after you were asked")


def _show_rest(action: Action, form: Form, cursor: str, done: int) -> Node:
    """Return the form of the next portion, which the script sends by itself, or else the link to its question."""
    if EXTENT not in form.data:
        address = action.verb.address_in(form.namespace, **{**form.query, "cursor": cursor})
        return a(".button.primary", href=address)["Review the older ones"]
    carried = {**form.data, EXTENT: REST, CURSOR: cursor, DONE: str(done)}
    hidden = [pin(value, name) for name, value in carried.items() if name != SEEN]
    return form_element("#portion", method="post")[hidden, button(".primary")["Continue with the older ones"]]


def _open_families(action: Action, form: Form) -> Families | None:
    """Return the reader of ancestors, if the action ends the executions with a tag, of whatever workflow or parent."""
    filters = _read_filters(form)
    is_for_trees = "tag" in filters and filters.keys().isdisjoint(("workflow", "parent"))
    if is_for_trees and action.verb.call in (c.Cancel, c.Terminate):
        return Families(form, form.namespace, [filters["tag"].strip()])
    return None


async def _check_topmost(form: Form, families: Families | None, head: Head) -> None:
    """A list has children before their parents, which would go on with their children's errors."""
    if families is None:
        return
    for ancestor in reversed(await families.list_above(head)):
        if await families.has_tags(ancestor):
            raise IllegalTransition(
                f"it belongs to {ancestor.execution_id}, which has the tag, too: end that "
                f"{ancestor.display_status} execution instead"
            )
    if await Cleanups(form, None, (), families).includes(head):
        raise IllegalTransition("the cleanup of a cancel has started it, so it may be a refund: end it by itself")


def _require_sure(preview: Preview) -> Preview:
    if preview.doubt:
        raise IllegalTransition(preview.doubt)
    return preview


async def _read_portion(form: Form, cursor: str | None) -> tuple[list[Head], str | None]:
    asked = Filter.of({**_read_filters(form), "cursor": cursor or ""})
    if not asked.status:
        raise Invalid("a group needs a status: choose one in the list of executions")
    listing = await read_listing(form, form.namespace, asked)
    return [head for head, _ in listing.found], listing.cursor


def _read_filters(form: Form) -> dict[str, str]:
    return dict(parse_qsl(form.query["group"]))


def _address_list(form: Form) -> str:
    return f"{listing_of(form.namespace)}?{urlencode(_read_filters(form))}"


def _pin_next(cursor: str | None) -> Node:
    return cursor and pin(cursor, CURSOR)


def _read_number(form: Form, name: str) -> int:
    text = form.data.get(name, "")
    return int(text) if text.isascii() and text.isdigit() and len(text) < 20 else 0
