"""The short form of the list of executions."""

from __future__ import annotations

from typing import Any

from loom.client.lists import STORED
from loom.ids import Instant
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.store.validation import NumberForm, text_form
from loom.wire.scopes import Scope
from loom_event_store.clients import results
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest
from loom_event_store.clients.operations import Operation, describe_optional, describe_text, refer_to
from loom_event_store.clients.parameters import Parameter, number, tag, text

LIMIT_MAX = 1_000


def _parse_status(given: str) -> str:
    if given not in STORED:
        raise ValueError(f"must be one of {', '.join(STORED)}")
    return given


def _parse_limit(given: str) -> int:
    if not (given.isascii() and given.isdigit() and len(given) < 9 and 1 <= int(given) <= LIMIT_MAX):
        raise ValueError(f"must be 1 to {LIMIT_MAX}")
    return int(given)


def _filter(name: str, description: str) -> Parameter[str]:
    return text(name, description, text_form(c.ListExecutions, name))


STATUS = Parameter(
    "status",
    "List only executions with this status. `running` includes `runnable`, and `parked` includes `blocked`. "
    "A page of `runnable` or `blocked` ones may be short or empty, so follow the `cursor` until it is null.",
    {"type": "string", "enum": list(STORED)},
    _parse_status,
)
WORKFLOW = _filter("workflow", "List only executions of the workflow with this name.")
VERSION = _filter("code_version", "List only executions with this version. Pages may then be short or empty.")
QUEUE = _filter("queue", "List only executions on this queue. For `default`, pages may be short or empty.")
ID_PREFIX = _filter("id_prefix", "List only executions whose id begins with this text.")
TAG = tag("List only executions with this tag. If you repeat it, they must have all.")
ENDED_SINCE = number(
    "ended_since",
    "List only executions that have ended at or after this time, in milliseconds since 1970.",
    NumberForm(rule="must be a time in milliseconds since 1970"),
)
CURSOR = _filter("cursor", "The `cursor` of the last response, to get the next page.")
LIMIT = Parameter(
    "limit",
    "The most items on a page, by default 100.",
    {"type": "integer", "minimum": 1, "maximum": LIMIT_MAX},
    _parse_limit,
)


async def list_executions_briefly(backend: Backend, request: ClientRequest) -> dict[str, Any]:
    """Return a page, newest first."""
    status = request.get(STATUS)
    ended_since = request.get(ENDED_SINCE)
    call = c.ListExecutions(
        namespace=request.namespace,
        statuses=None if status is None else (STORED[status],),
        workflow=request.get(WORKFLOW),
        code_version=request.get(VERSION),
        queue=request.get(QUEUE),
        id_prefix=request.get(ID_PREFIX),
        tags=request.get_all(TAG),
        ended_since=None if ended_since is None else Instant(ended_since),
        cursor=request.get(CURSOR),
        limit=request.get(LIMIT) or 100,
    )
    page = await backend.ask(call)
    heads = (head for head in page.items if status in (None, head.status, head.display_status))
    return {"items": [_shorten(head) for head in heads], "cursor": page.cursor}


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
    description="List executions, newest first, with five members each.",
    parameters=(STATUS, WORKFLOW, VERSION, QUEUE, ID_PREFIX, TAG, ENDED_SINCE, CURSOR, LIMIT),
    responses={200: ("A page", refer_to("ShortList"))},
)
