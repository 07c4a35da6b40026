"""The route that sends a message to an execution."""

from __future__ import annotations

import secrets

from starlette.responses import Response

from loom.ids import ANY
from loom.kernel import calls as c
from loom.kernel.store.validation import text_form
from loom.wire.scopes import Scope
from loom_event_store.clients import results
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest
from loom_event_store.clients.operations import Operation, describe_text, refer_to, respond
from loom_event_store.clients.parameters import idempotency_key, text
from loom_event_store.clients.values import write_value

NAME = text("name", "The name by which the workflow receives the message.", text_form(c.Send, "name"), "path")
KEY = text("key", "The message's key, for a workflow that receives by name and key.", text_form(c.Send, "key"))
MESSAGE_ID = idempotency_key("The id of the message. If you repeat the request with it, the message arrives once.")


async def send_message(backend: Backend, request: ClientRequest) -> Response:
    """Send the body to the execution that has the id now."""
    call = await build_message(backend, request, request.get(MESSAGE_ID) or secrets.token_hex(16))
    await backend.ask(call)
    return respond({"id": call.execution_id, "message_id": call.message_id}, 202)


async def build_message(backend: Backend, request: ClientRequest, message_id: str) -> c.Send:
    """Return the call that sends the body. A large one is stored first."""
    return c.Send(
        namespace=request.namespace,
        execution_id=request.execution_id,
        chain=ANY,
        message_id=message_id,
        name=request[NAME],
        key=request.get(KEY),
        payload=await write_value(backend, request, request.read_body()),
    )


SCHEMAS = {
    "MessageStored": {
        "type": "object",
        "description": "A message that is stored until the workflow receives it.",
        "required": ["id", "message_id"],
        "properties": {"id": results.ID, "message_id": describe_text("The Idempotency-Key, or else a random id.")},
    }
}

SEND = Operation(
    method="POST",
    template="/executions/{execution_id}/send/{name}",
    scope=Scope.SEND,
    act=send_message,
    summary="Send a message to an execution",
    description="Send a message, which the workflow gets from `ctx.receive`. It has no reply.",
    parameters=(NAME, KEY, MESSAGE_ID),
    body={"description": "The payload, any JSON value. An empty body is null."},
    responses={202: ("The message is stored", refer_to("MessageStored"))},
)
