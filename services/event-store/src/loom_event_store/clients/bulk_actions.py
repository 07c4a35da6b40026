"""The routes that preview an action on all executions that match some filters, and apply it in portions."""

from __future__ import annotations

import json
from dataclasses import dataclass, replace
from typing import Any, TypeVar, get_args

from loom.client.reruns import Planner
from loom.client.selection.ends import apply_cancels, apply_terminations, plan_ends
from loom.client.selection.messages import Message, apply_messages, plan_messages
from loom.client.selection.plans import BulkMatch, BulkReport, Plan, Verb
from loom.client.selection.reruns import apply_reruns, plan_reruns
from loom.client.selection.resumes import apply_resumes, plan_resumes
from loom.client.values.converter import Packed
from loom.client.values.storage import Values
from loom.errors import Invalid, TooLarge
from loom.kernel import calls as c
from loom.kernel.model.raw_json import NULL, RawJson
from loom.kernel.store.validation import TextForm, text_form
from loom.wire.scanner import scan
from loom.wire.scopes import Scope
from loom_event_store.clients import lists, results
from loom_event_store.clients.backend import Backend, admit_own_call
from loom_event_store.clients.client_request import ClientRequest
from loom_event_store.clients.operations import Operation, describe_optional, describe_text, refer_to
from loom_event_store.clients.parameters import Parameter, choice, text
from loom_event_store.clients.portions import MATCHES_MAX, PLANNING_S, PORTION, pack_portions, unpack_portion

A = TypeVar("A")


def _define_answer(name: str, description: str) -> Parameter[str]:
    form = TextForm(rule="must be the name of a step or child", longest=1_000)
    return replace(text(name, f"{description} Repeat it for several names.", form), is_repeatable=True)


VERB = choice("verb", "The action. This parameter is required.", *get_args(Verb))
KEEP = _define_answer("keep", "For a rerun or a resume: a step or child whose recorded result still counts.")
REPEAT = _define_answer("repeat", "For a rerun or a resume: a step or child that runs again.")
UNDONE = _define_answer("undone", "For a rerun: a step whose effect the execution reversed after its failure.")
REASON = text("reason", "For a cancel or a termination: why you end the executions.", text_form(c.Cancel, "reason"))
NAME = text("name", "For a message: the name by which the workflows receive it.", text_form(c.Send, "name"))
KEY = text("key", "For a message: its key, if the workflows receive by name and key.", text_form(c.Send, "key"))
MESSAGE_ID = text(
    "message_id", "For a message: an id, so that a second preview can't send it twice.", text_form(c.Send, "message_id")
)

VERBS_OF: dict[Parameter[str], tuple[Verb, ...]] = {
    KEEP: ("rerun", "resume"),
    REPEAT: ("rerun", "resume"),
    UNDONE: ("rerun",),
    REASON: ("cancel", "terminate"),
    NAME: ("send",),
    KEY: ("send",),
    MESSAGE_ID: ("send",),
}


@dataclass(frozen=True, slots=True)
class _StoreOfCaller:
    """Checks each call as its own route would. A portion comes from the caller, who could have changed its calls."""

    backend: Backend
    request: ClientRequest

    async def ask(self, call: c.Call[A], /) -> A:
        admit_own_call(self.request.http.caller, call, self.request.namespace)
        return await self.backend.ask(call)


async def preview_bulk_action(backend: Backend, request: ClientRequest) -> dict[str, Any]:
    """Change nothing, and return the plan."""
    verb: Verb | None = request.get(VERB)
    if verb is None:
        raise Invalid(f"verb: is missing: pass one of {', '.join(get_args(Verb))}", member="verb")
    _refuse_unused(request, verb, KEEP, REPEAT, UNDONE)
    store = _StoreOfCaller(backend, request)
    namespace = request.namespace
    selection = lists.read_selection(request)
    keep = request.get_all(KEEP)
    repeat = request.get_all(REPEAT)
    unplanned = 0
    match verb:
        case "cancel" | "terminate":
            plan = await plan_ends(store, verb, namespace, selection, _check_size)
        case "send":
            plan = await plan_messages(store, namespace, selection, _check_size)
        case "resume":
            plan = await plan_resumes(store, namespace, selection, keep, repeat, _check_size)
        case "rerun":
            values = Values(store.ask, namespace)
            planner = Planner(store=store, namespace=namespace, values=values, keep=keep, repeat=repeat)
            undone = request.get_all(UNDONE)
            reruns = await plan_reruns(planner, selection, undone=undone, progress=_check_size, time_max_s=PLANNING_S)
            plan = reruns.plan
            unplanned = reruns.unplanned
    matches = [_show_match(match) for match in plan.matches]
    return {"matches": matches, "left": plan.reasons, "unplanned": unplanned, "portions": pack_portions(plan)}


def _check_size(stage: str, done: int, total: int | None) -> None:
    if done > MATCHES_MAX:
        raise TooLarge(f"over {MATCHES_MAX:,} executions match: add a filter such as `until`, and do the rest later")


def _show_match(match: BulkMatch) -> dict[str, Any]:
    return {"id": match.execution_id, "workflow": match.workflow, "status": match.status, "reason": match.reason}


async def apply_bulk_action(backend: Backend, request: ClientRequest) -> dict[str, Any]:
    """Act on the executions of one portion."""
    plan, payload = _read_body(backend, request)
    _refuse_unused(request, plan.verb, REASON, NAME, KEY, MESSAGE_ID)
    report = await _apply(_StoreOfCaller(backend, request), request, plan, payload)
    return {"done": report.done, "left": report.left, "failed": report.failed}


def _read_body(backend: Backend, request: ClientRequest) -> tuple[Plan, RawJson]:
    # The payload stays text, because a parser would round its numbers.
    members = json.loads(scan(request.read_body().encode(), backend.limits, carried=frozenset({"payload"})))
    if not isinstance(members.get("portion"), str) or members.keys() - {"portion", "payload"}:
        raise Invalid('the body must be {"portion": TEXT}, with a text from `portions`. A message may add "payload"')
    plan = unpack_portion(members["portion"])
    if plan.namespace != request.namespace:
        raise Invalid(f"the portion is for the namespace {plan.namespace!r}: send it there")
    if "payload" in members and plan.verb != "send":
        raise Invalid(f"the verb {plan.verb} takes no payload: leave it out")
    return plan, RawJson(members.get("payload") or NULL)


async def _apply(store: _StoreOfCaller, request: ClientRequest, plan: Plan, payload: RawJson) -> BulkReport:
    match plan.verb:
        case "cancel":
            return await apply_cancels(store, plan, request.get(REASON))
        case "terminate":
            return await apply_terminations(store, plan, request.get(REASON))
        case "resume":
            return await apply_resumes(store, plan)
        case "rerun":
            return await apply_reruns(store, plan)
        case "send":
            name = request.get(NAME)
            if name is None:
                raise Invalid("name: is missing: pass the name of the message", member="name")
            message = Message(name=name, payload=Packed(payload), key=request.get(KEY), id=request.get(MESSAGE_ID))
            return await apply_messages(store, plan, message, Values(store.ask, plan.namespace))


def _refuse_unused(request: ClientRequest, verb: Verb, *parameters: Parameter[str]) -> None:
    for each in parameters:
        if request.get(each) and verb not in VERBS_OF[each]:
            raise Invalid(f"{each.name}: is only for {' and '.join(VERBS_OF[each])}: leave it out", member=each.name)


def _describe_reasons(description: str) -> dict[str, Any]:
    return {"type": "object", "additionalProperties": {"type": "string"}, "description": description}


def _describe_list(items: object, description: str) -> dict[str, Any]:
    return {"type": "array", "items": items, "description": description}


SCHEMAS = {
    "BulkPreview": {
        "type": "object",
        "description": "The executions on which an action would act.",
        "required": ["matches", "left", "unplanned", "portions"],
        "properties": {
            "matches": _describe_list(refer_to("BulkMatch"), "The executions, in the order of the action."),
            "left": _describe_reasons("The ids of executions that match but are left alone, with the reasons."),
            "unplanned": {
                "type": "integer",
                "description": f"The further reruns that couldn't be previewed in {PLANNING_S} seconds. Ask again "
                "after you have applied these.",
            },
            "portions": _describe_list({"type": "string"}, f"The plan, in texts for up to {PORTION} executions."),
        },
    },
    "BulkMatch": {
        "type": "object",
        "description": "An execution in a preview.",
        "required": ["id", "workflow", "status", "reason"],
        "properties": {
            "id": results.ID,
            "workflow": describe_text("The name of the workflow."),
            "status": describe_text("The status at the time of the preview."),
            "reason": describe_optional("string", "The answer without which its rerun will fail, or null."),
        },
    },
    "BulkReport": {
        "type": "object",
        "description": "The outcome of one portion.",
        "required": ["done", "left", "failed"],
        "properties": {
            "done": _describe_list({"type": "string"}, "The ids of the executions on which the action has acted."),
            "left": _describe_reasons("The ids of executions that no longer matched, with the reasons."),
            "failed": _describe_reasons("The ids of executions for which you should try again, with the reasons."),
        },
    },
}

PREVIEW = Operation(
    method="GET",
    template="/bulk:preview",
    scope=Scope.READ,
    act=preview_bulk_action,
    summary="Preview an action on many executions",
    description=f"Find up to {MATCHES_MAX:,} executions to cancel, terminate, rerun, resume or send a message to. Pass "
    "at least one filter. Nothing changes until you send the `portions` to `bulk:apply`. The preview of reruns also "
    "needs the scope `operate`.",
    parameters=(VERB, *lists.PARAMETERS.values(), KEEP, REPEAT, UNDONE),
    responses={200: ("The preview", refer_to("BulkPreview"))},
)

APPLY = Operation(
    method="POST",
    template="/bulk:apply",
    scope=Scope.OPERATE,
    act=apply_bulk_action,
    summary="Apply a portion of a previewed action",
    description="Act on those executions of a portion that still match. Send the portions one after another, in their "
    "order, because parents must go before their children. After an error, send the same portion again: nothing "
    "happens twice. You also need the scope `read`, and `send` for a message.",
    parameters=(REASON, NAME, KEY, MESSAGE_ID),
    body={
        "type": "object",
        "description": "A portion of a preview.",
        "required": ["portion"],
        "properties": {
            "portion": describe_text("One of the preview's `portions`."),
            "payload": {"description": "For a message: its payload, any JSON value."},
        },
        "additionalProperties": False,
    },
    needs_body=True,
    responses={200: ("The outcome", refer_to("BulkReport"))},
)
