"""The routes that send a request to an execution, and return the workflow's reply."""

from __future__ import annotations

import secrets
from typing import Any
from urllib.parse import quote

from starlette.responses import Response

from loom.client.requests import check_replied
from loom.kernel import calls as c
from loom.kernel.model.raw_json import NULL
from loom.kernel.store.validation import text_form
from loom.wire.scopes import Scope
from loom_event_store.clients import messages, results
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest
from loom_event_store.clients.operations import Operation, describe_text, refer_to, respond_later
from loom_event_store.clients.parameters import duration, idempotency_key, text
from loom_event_store.clients.values import OBJECT, show_value
from loom_event_store.clients.waits import Wait
from loom_servicekit.database.tables import Elsewhere

ASK_WAIT_MS = 30_000

NEW_ID = idempotency_key("The id of the request. If you repeat the request with it, you get the same reply.")
MESSAGE_ID = text("message_id", "The id of the request.", text_form(c.ReadReply, "message_id"), "path")
ASK_WAIT = duration("wait", "How long to wait for the reply. The default is `30s`.")
WAIT = duration("wait", "How long to wait for the reply, such as `30s`.")


async def ask_execution(backend: Backend, request: ClientRequest) -> Any:
    """Send the body as a request, and wait for the reply."""
    request.require(Scope.READ)
    message_id, wait_ms = request.get(NEW_ID) or secrets.token_hex(16), request.get(ASK_WAIT)
    await backend.ask(await messages.build_message(backend, request, message_id))
    wait = Wait(backend, request, ASK_WAIT_MS if wait_ms is None else wait_ms)
    try:
        return await _respond(backend, request, message_id, wait)
    except Elsewhere:
        return await wait.follow(_respond_later(request, message_id, "waiting"))


async def get_reply(backend: Backend, request: ClientRequest) -> Any:
    """Return the reply to an earlier request."""
    return await _respond(backend, request, request[MESSAGE_ID], Wait(backend, request, request.get(WAIT) or 0))


async def _respond(backend: Backend, request: ClientRequest, message_id: str, wait: Wait) -> Any:
    """Return the reply, or a 202 if there is none in time. Raises RequestRejected or Unanswered."""
    call = c.ReadReply(namespace=request.namespace, execution_id=request.execution_id, message_id=message_id)
    reply = await wait.poll(call)
    while not reply.is_final and wait.left_ms:
        reply = await wait.poll(call)
    if not reply.is_final:
        return _respond_later(request, message_id, reply.status)
    document = {"id": call.execution_id, "message_id": message_id, "status": reply.status}
    return document | await show_value(backend, request, "reply", check_replied(reply, call).payload or NULL)


def _respond_later(request: ClientRequest, message_id: str, status: str) -> Response:
    document = {"id": request.execution_id, "message_id": message_id, "status": status}
    return respond_later(document, request, f"/executions/{request.execution_id}/replies/{quote(message_id, safe='')}")


SCHEMAS = {
    "RequestState": {
        "type": "object",
        "description": "A request, with the workflow's reply if it has one.",
        "required": ["id", "message_id", "status"],
        "properties": {
            "id": results.ID,
            "message_id": describe_text("The Idempotency-Key, or else a random id."),
            "status": {
                **describe_text("`waiting` in the inbox, `received` by the workflow, or `replied`."),
                "enum": ["waiting", "received", "replied"],
            },
            "reply": {"description": "The workflow's reply, any JSON value."},
            "coded": {"type": "boolean", "description": "True if the reply went through the workers' codec."},
            "object": OBJECT,
        },
    }
}

_REFUSALS = "A rejection is the error `rejected` (422) with the reason, and a run that ends first `unanswered` (409)."
_RESPONSES = {
    200: ("The workflow has replied", refer_to("RequestState")),
    202: ("There is no reply yet. The header Location leads to it", refer_to("RequestState")),
}

ASK = Operation(
    method="POST",
    template="/executions/{execution_id}/ask/{name}",
    scope=Scope.SEND,
    act=ask_execution,
    summary="Send a request to an execution and get its reply",
    description=f"Send a request, which the workflow gets from `ctx.request`. It also needs the scope `read`. "
    f"{_REFUSALS}",
    parameters=(messages.NAME, messages.KEY, ASK_WAIT, *messages.START_PARAMETERS, NEW_ID),
    body={"description": "The payload, any JSON value. An empty body is null."},
    responses=_RESPONSES,
)

REPLY = Operation(
    method="GET",
    template="/executions/{execution_id}/replies/{message_id}",
    scope=Scope.READ,
    act=get_reply,
    summary="Get the reply to a request",
    description=f"Return the reply to an earlier request, or wait for it. {_REFUSALS}",
    parameters=(MESSAGE_ID, WAIT),
    responses=_RESPONSES,
)
