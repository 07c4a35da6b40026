"""The short form of the list of executions."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from loom.client.selection.filters import FILTERS, Filter, Selection
from loom.client.selection.searches import open_search
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.model.times import LAST
from loom.kernel.store.validation import NumberForm, text_form
from loom.kernel.text.times import show_instant
from loom.wire.scopes import Scope
from loom_event_store.clients import results
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest
from loom_event_store.clients.operations import Operation, describe_optional, describe_text, refer_to
from loom_event_store.clients.parameters import Parameter, choice, flag, number, text

LIMIT_MAX = 1_000


def _parse_limit(given: str) -> int:
    if not (given.isascii() and given.isdigit() and len(given) < 9 and 1 <= int(given) <= LIMIT_MAX):
        raise ValueError(f"must be 1 to {LIMIT_MAX}")
    return int(given)


def _filter(name: str, description: str) -> Parameter[str]:
    return text(name, description, text_form(c.ListExecutions, name))


def _make_parameter(each: Filter) -> Parameter[Any]:
    """Return the parameter of a filter. A filter with several values is repeated, under the name of one value."""
    name = each.word if each.kind == "texts" else each.name
    description = f"Take only executions {each.about}."
    if each.kind == "switch":
        return flag(name, description)
    if each.kind == "time":
        form = NumberForm(rule="must be a time in milliseconds since 1970")
        return number(name, f"{description} It is in milliseconds since 1970.", form)
    if each.choices:
        parameter = choice(name, f"{description} If you repeat it, they must have one of them.", *each.choices)
    elif each.kind == "texts":
        parameter = text(name, f"{description} If you repeat it, they must have all.", _TEXT)
    elif each.name == "parent":
        parameter = text(name, description, text_form(c.ReadHead, "execution_id"))
    else:
        parameter = text(name, description, _TEXT)
    return replace(parameter, is_repeatable=each.kind == "texts")


_TEXT = text_form(c.ListExecutions, "queue")
PARAMETERS = {each: _make_parameter(each) for each in FILTERS}
VERSION = _filter("code_version", "List only executions with this version.")
CURSOR = _filter("cursor", "The `cursor` of the last response, to get the next page.")
LIMIT = Parameter(
    "limit",
    "The most items on a page, by default 100.",
    {"type": "integer", "minimum": 1, "maximum": LIMIT_MAX},
    _parse_limit,
)


async def list_executions_briefly(backend: Backend, request: ClientRequest) -> dict[str, Any]:
    """Return a page, newest first."""
    search = await open_search(backend, request.namespace, read_selection(request))
    search = search.vary(cursor=request.get(CURSOR), limit=request.get(LIMIT) or 100)
    if (version := request.get(VERSION)) is not None:
        search = search.vary(code_version=version)
    page = await search.read_page()
    return {"items": [_shorten(head) for head in page.items], "cursor": page.cursor}


def read_selection(request: ClientRequest) -> Selection:
    """Return the filters of a request to a route with `PARAMETERS`."""
    values: dict[str, Any] = {}
    for each, parameter in PARAMETERS.items():
        value = request.get(parameter)
        if value is not None and value != ():
            values[each.name] = show_instant(min(value, LAST)) if each.kind == "time" else value
    return Selection(**values)


def _shorten(head: Head) -> dict[str, Any]:
    return {
        "id": head.execution_id,
        "workflow": head.workflow,
        "status": head.display_status,
        "created_at": head.created_at,
        "ended_at": head.ended_at,
    }


NEXT_PAGE = describe_optional("string", "The text that leads to the next page. The last page has null.")

SCHEMAS = {
    "ShortList": {
        "type": "object",
        "description": "A page of executions in short form.",
        "required": ["items", "cursor"],
        "properties": {
            "items": {"type": "array", "items": refer_to("ShortItem"), "description": "The executions, newest first."},
            "cursor": NEXT_PAGE,
        },
    },
    "ShortItem": {
        "type": "object",
        "description": "An execution in short form.",
        "required": ["id", "workflow", "status", "created_at", "ended_at"],
        "properties": {
            "id": results.ID,
            "workflow": describe_text("The name of the workflow."),
            "status": describe_text(
                "The status. It is `runnable` or `blocked` while a worker or an operator is needed."
            ),
            "created_at": {"type": "integer", "description": "When it was started, in milliseconds since 1970."},
            "ended_at": describe_optional("integer", "When it ended, in milliseconds since 1970, or null."),
        },
    },
}

LIST = Operation(
    method="GET",
    template="/executions:short",
    scope=Scope.READ,
    act=list_executions_briefly,
    summary="List executions in short form",
    description="List executions, newest first, with five members each. A page may be short or empty, so follow the "
    "`cursor` until it is null.",
    parameters=(*PARAMETERS.values(), VERSION, CURSOR, LIMIT),
    responses={200: ("A page", refer_to("ShortList"))},
)
