"""The route that sets a schedule with one short document."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, get_args

from loom.client.start_checks import doubt_schedule
from loom.errors import Invalid
from loom.kernel import calls as c
from loom.kernel.model.raw_json import NULL, RawJson, split_members
from loom.kernel.model.times import FORMS, parse_duration
from loom.kernel.schedules.cron import parse_bounds
from loom.kernel.schedules.text import format_ended
from loom.kernel.schedules.zones import doubt_zone
from loom.kernel.store.validation import SCHEDULE_NAME, check_wellformed
from loom.kernel.text.times import show_second
from loom.wire.scopes import Scope
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest
from loom_event_store.clients.operations import Operation, describe_text
from loom_event_store.clients.parameters import flag, text
from loom_event_store.clients.values import write_value

NAME = text("name", "The schedule's name.", SCHEDULE_NAME, "path")
CHECK = flag(
    "check", "With `false`, set it although the workflow or the arguments don't fit what workers have published."
)

_MEMBERS: dict[str, Any] = {
    "workflow": describe_text("The workflow's name, or `name@version`. By default each execution gets the newest."),
    "input": {
        "description": "The arguments: a list, or an object that has them by name. Any other value is the only one."
    },
    "cron": describe_text("A cron expression, such as `0 6 * * MON-FRI`."),
    "zone": describe_text("The time zone of `cron`, such as `Europe/Berlin`. By default UTC."),
    "every": describe_text("An interval instead of `cron`, such as `15m`."),
    "spread": describe_text("Delay each start by a fixed part of this duration."),
    "overlap": {
        **describe_text("What a time does while the last execution hasn't ended."),
        "enum": [*get_args(c.Overlap)],
    },
    "catch_up": {**describe_text("Which missed times start."), "enum": [*get_args(c.CatchUp)]},
    "start_within": describe_text("Drop a time that has no worker so long after it was due, such as `10m`."),
    "start_at": describe_text("No runs before this date or time in ISO 8601. Without an offset, it is in `zone`."),
    "end_at": describe_text("No runs after this date or time in ISO 8601. Without an offset, it is in `zone`."),
    "queue": describe_text("The queue of the workers, by default `default`."),
    "timeout": describe_text("The time after which each execution is cancelled, such as `1h`."),
    "subject": describe_text("Whose data the executions hold, such as a customer."),
    "group": describe_text("The group of the executions, such as a tenant."),
    "priority": {"type": "integer", "description": "The priority of the executions, from -100 to 100."},
    "tags": {"type": "array", "items": {"type": "string"}, "description": "The tags of the executions."},
}
_EXAMPLE = """{"workflow": "report", "cron": "0 6 * * *"}"""


async def put_schedule(backend: Backend, request: ClientRequest) -> dict[str, Any]:
    """Check the schedule's start as one by name, then set the schedule."""
    given, input = _read_members(request.read_body())
    workflow, _, version = given["workflow"].partition("@")
    options: dict[str, Any] = {name: given.get(name) for name in ("subject", "group", "priority")}
    options |= {"queue": given.get("queue", "default"), "timeout_ms": _read_duration(given, "timeout")}
    start = c.StartIfAbsent(workflow=workflow, code_version=version or None, input=input, tags=given["tags"], **options)
    check_wellformed(start, backend.limits)
    doubt = None if request.get(CHECK) is False else await doubt_schedule(backend.ask, start, request.namespace)
    if doubt is not None and doubt.refusal is not None:
        raise doubt.refusal(doubt.format_with("To set the schedule anyway, add check=false"), workflow=workflow)
    timing = c.Timing(
        **{name: given[name] for name in ("cron", "zone", "overlap", "catch_up") if name in given},
        every_ms=_read_duration(given, "every"),
        spread_ms=_read_duration(given, "spread") or 0,
    )
    within_ms = _read_duration(given, "start_within")
    start_at, end_at = parse_bounds(timing, given.get("start_at"), given.get("end_at"))
    start = replace(start, input=await write_value(backend, request, input))
    call = c.SetSchedule(namespace=request.namespace, name=request[NAME], timing=timing, start=start)
    shown = await backend.ask(replace(call, start_within_ms=within_ms, start_at=start_at, end_at=end_at))
    document = {"name": request[NAME], "status": shown.status, "when": shown.when}
    upcoming = [show_second(at).replace(" ", "T") for at in shown.upcoming]
    warnings = (doubt.text if doubt else None, doubt_zone(shown.schedule.timing.zone), format_ended(shown))
    warning = "; ".join(filter(None, warnings))
    return document | {"upcoming": upcoming} | ({"warning": warning} if warning else {})


def _read_members(body: RawJson) -> tuple[dict[str, Any], RawJson]:
    """Return the members that aren't null, and the input as it was written. Raises Invalid."""
    texts = split_members(body)
    input, tags = texts.pop("input", RawJson("[]")), _read_tags(texts.pop("tags", NULL))
    if unknown := sorted(texts.keys() - _MEMBERS.keys()):
        raise Invalid(f"schedule: {unknown[0][:60]!a} is not known here: use {', '.join(_MEMBERS)}")
    given = {name: None if text[0] in "[{" else text.parse() for name, text in texts.items() if text != "null"}
    if "workflow" not in given:
        raise Invalid(f"schedule: the body has no workflow: send an object such as {_EXAMPLE}")
    for name, value in given.items():
        schema = _MEMBERS[name]
        if type(value) is not (str if schema["type"] == "string" else int) or value not in schema.get("enum", [value]):
            raise Invalid(
                f"schedule: {name} must be {' or '.join(schema.get('enum', ['of the type ' + schema['type']]))}"
            )
    return given | {"tags": tags}, input


def _read_tags(text: RawJson) -> tuple[str, ...]:
    tags = [] if text == NULL else text.parse()
    if not isinstance(tags, list) or not all(isinstance(tag, str) for tag in tags):
        raise Invalid("""schedule: tags must be a list of texts, such as ["customer:7"]""")
    return tuple(tags)


def _read_duration(given: dict[str, Any], name: str) -> int | None:
    ms = parse_duration(given[name]) if name in given and len(given[name]) <= 40 else None
    if name in given and ms is None:
        raise Invalid(f"schedule: {name} must be a duration with its unit, such as {FORMS}")
    return ms


_RESPONSE = {
    "name": describe_text("The schedule's name."),
    "status": describe_text("`active`, `paused`, or `ended` if no time is left up to `end_at`."),
    "when": describe_text("Its times in words."),
    "upcoming": {"type": "array", "items": {"type": "string"}, "description": "When the next five start, in ISO 8601."},
    "warning": describe_text("Why its executions may never run, or why the input or the zone looks wrong."),
}

PUT = Operation(
    method="PUT",
    template="/schedules/{name}",
    scope=Scope.START,
    act=put_schedule,
    summary="Set a schedule",
    description="Create a schedule, or replace its definition. A pause stays. Repeating the request changes nothing.",
    parameters=(NAME, CHECK),
    body={
        "description": "The workflow, and either `cron` or `every`.",
        "type": "object",
        "required": ["workflow"],
        "properties": _MEMBERS,
    },
    needs_body=True,
    responses={200: ("The schedule is set.", {"type": "object", "properties": _RESPONSE})},
)
