"""JSON Schema rules between the fields of a class: which exclude and which require each other."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import fields
from typing import Any, get_args

from loom.kernel import calls as c
from loom.kernel.model.events import EventKind, NewEvent
from loom.kernel.model.parks import Group, OperatorWait, Timer, Wait
from loom.kernel.model.records import NewMeta
from loom.kernel.model.store_limits import TOGETHER_MAX, Limits
from loom.kernel.reruns.undo_runs import OF_RERUNS
from loom.kernel.store.flow_control import EVERY_GROUP, NUMBERS
from loom.retention.erasures import Erase

Rule = dict[str, Any]

NULL: Rule = {"type": "null"}
_TOGETHER: Rule = {"minItems": 1, "maxItems": TOGETHER_MAX}


def rule_of(cls: type[Any], limits: Limits) -> Rule:
    """Return the keywords to add to the schema of a class; empty if it has no rules."""
    rule = _RULES.get(cls)
    return rule(limits) if rule else {}


def _owner_rule(limits: Limits) -> Rule:
    """Require the owner's credential, or the incarnation that another caller saw."""
    return {"anyOf": [_require(credential="object"), _require(incarnation="string")]}


def _continue_rule(limits: Limits) -> Rule:
    """Require the credential, or the incarnation as a number, which a retry is looked up by."""
    numbered = {"required": ["incarnation"], "properties": {"incarnation": {"type": "string", "pattern": "^[0-9]+$"}}}
    return {"anyOf": [_require(credential="object"), numbered]}


def _report_rule(limits: Limits) -> Rule:
    return {**_owner_rule(limits), "properties": {"values": {"type": "array", "items": {}}}}


def _claim_rule(limits: Limits) -> Rule:
    """Require what the caller saw, or how to start the execution."""
    return {"anyOf": [_require(incarnation="string", token="string"), _require(start="object")]}


def _erase_rule(limits: Limits) -> Rule:
    return {"oneOf": [_require(subject="string"), _require(execution_id="string")]}


def _append_rule(limits: Limits) -> Rule:
    return {**_owner_rule(limits), "properties": {"events": _event_count(limits)}}


def _meta_rule(limits: Limits) -> Rule:
    return {"properties": {"tags": {"maxItems": limits.meta_tags}}}


def _owner_and_meta_rule(limits: Limits) -> Rule:
    return {**_owner_rule(limits), **_meta_rule(limits)}


def _batch_rule(limits: Limits) -> Rule:
    return {"properties": {"items": _event_count(limits)}}


def _children_rule(limits: Limits) -> Rule:
    return {"properties": {"children": _event_count(limits)}}


def _event_count(limits: Limits) -> Rule:
    return {"minItems": 1, "maxItems": limits.append_events}


def _news_rule(limits: Limits) -> Rule:
    return {"properties": {"items": _TOGETHER}}


def _renewal_rule(limits: Limits) -> Rule:
    return {"properties": {"credentials": _TOGETHER}}


def _event_rule(limits: Limits) -> Rule:
    """Forbid a payload beside `message_id` or `child_key`, because the store copies it. An early input has its own."""
    text: Rule = {"type": "string"}
    message = {"kind": {"const": EventKind.MESSAGE_CONSUMED.value}, "message_id": text, "child_key": NULL}
    child = {"kind": {"const": EventKind.CHILD_OUTCOME.value}, "child_key": text, "message_id": NULL}
    early = {"seen_at": {"type": "integer"}}
    return {
        "anyOf": [
            {"required": ["message_id"], "properties": {**message, "payload": NULL}},
            {"required": ["child_key"], "properties": {**child, "payload": NULL}},
            {"properties": {"message_id": NULL, "child_key": NULL, "wait": NULL}},
            {"required": ["message_id", "seen_at", "payload"], "properties": {**message, **early}},
            {"required": ["child_key", "seen_at", "payload"], "properties": {**child, **early}},
        ]
    }


def _park_rule(limits: Limits) -> Rule:
    """Forbid other waits beside one for an operator."""
    others = [{"$ref": f"#/components/schemas/{wait.__name__}"} for wait in get_args(Wait) if wait is not OperatorWait]
    waits = {"minItems": 1, "anyOf": [{"maxItems": 1}, {"items": {"anyOf": others}}]}
    return {**_owner_rule(limits), "properties": {"waits": waits}}


def _group_rule(limits: Limits) -> Rule:
    return {"properties": {"members": {"uniqueItems": True}}}


def _rerun_rule(limits: Limits) -> Rule:
    """Allow `force` and `steps` only with `undo`, and the options of a rerun only without."""
    defaults: Rule = {
        field.name: {"maxItems": 0} if field.default == () else {"const": field.default} for field in fields(c.Rerun)
    }
    rerun = {name: defaults[name] for name in ("undo", "force", "steps")}
    undo = {"undo": {"const": True}, **{name: defaults[name] for name in OF_RERUNS}}
    return {"anyOf": [{"properties": rerun}, {"required": ["undo"], "properties": undo}]}


def _total_rule(limits: Limits) -> Rule:
    """Allow a total only for the whole queue."""
    return {"anyOf": [{"properties": {"total": NULL}}, {"properties": {"group": {"const": EVERY_GROUP}}}]}


def _limit_rule(limits: Limits) -> Rule:
    """Require at least one number."""
    some_number = {"anyOf": [_require(**{name: "integer"}) for name in NUMBERS]}
    return {**some_number, "allOf": [_total_rule(limits)]}


def _schedule_rule(limits: Limits) -> Rule:
    return {"properties": {"start_within_ms": {"minimum": c.START_WITHIN_MIN_MS}}}


def _timer_rule(limits: Limits) -> Rule:
    """Require either a time or a delay."""
    instant = {"required": ["wake_at"], "properties": {"wake_at": {"type": "integer"}, "delay_ms": NULL}}
    delay = {"required": ["delay_ms"], "properties": {"delay_ms": {"type": "integer"}, "wake_at": NULL}}
    return {"anyOf": [instant, delay]}


def _require(**types: str) -> Rule:
    return {"required": [*types], "properties": {name: {"type": kind} for name, kind in types.items()}}


_RULES: Mapping[type, Callable[[Limits], Rule]] = {
    Erase: _erase_rule,
    c.Append: _append_rule,
    c.AppendItem: _append_rule,
    c.AppendBatch: _batch_rule,
    c.DescribeWorkflows: lambda limits: {"properties": {"items": {"maxItems": c.DESCRIPTIONS_MAX}}},
    c.SetLimit: _limit_rule,
    c.DeclaredLimit: _total_rule,
    c.DeclareSchedules: lambda limits: {"properties": {"items": {"maxItems": c.DECLARATIONS_MAX}}},
    c.SetSchedule: _schedule_rule,
    c.DeclaredSchedule: _schedule_rule,
    c.Rerun: _rerun_rule,
    c.ReadNews: _news_rule,
    c.RenewBatch: _renewal_rule,
    c.ExchangeJobs: lambda limits: {"properties": {"ends": {"maxItems": TOGETHER_MAX}}},
    c.Claim: _claim_rule,
    c.Park: _park_rule,
    c.Start: _meta_rule,
    c.StartIfAbsent: _meta_rule,
    c.NewChild: _meta_rule,
    c.StartChild: _owner_and_meta_rule,
    c.StartChildren: _children_rule,
    c.CancelChildren: lambda limits: {
        "properties": {"keys": {"minItems": 1, "maxItems": limits.append_events, "uniqueItems": True}}
    },
    c.CancelUnbegun: lambda limits: {
        "properties": {"items": {"minItems": 1, "maxItems": c.UNBEGUN_MAX, "uniqueItems": True}}
    },
    c.RerunTogether: lambda limits: {
        "properties": {"items": {"minItems": 1, "maxItems": c.RERUNS_MAX, "uniqueItems": True}}
    },
    c.Attach: _owner_rule,
    c.ContinueAsNew: _continue_rule,
    c.SetMeta: _owner_and_meta_rule,
    c.AddReport: _report_rule,
    NewMeta: _meta_rule,
    NewEvent: _event_rule,
    Group: _group_rule,
    Timer: _timer_rule,
}
