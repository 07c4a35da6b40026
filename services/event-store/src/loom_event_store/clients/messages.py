"""The route that sends a message to an execution."""

from __future__ import annotations

import secrets

from starlette.responses import Response

from loom.errors import Invalid
from loom.ids import ANY
from loom.kernel import calls as c
from loom.kernel.model.raw_json import NULL, RawJson
from loom.kernel.store.validation import TextForm, text_form
from loom.wire.scopes import Scope
from loom_event_store.clients import results, start
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest, check_json
from loom_event_store.clients.operations import Operation, describe_text, refer_to, respond
from loom_event_store.clients.parameters import choice, idempotency_key, text
from loom_event_store.clients.values import write_value

NAME = text("name", "The name by which the workflow receives the message.", text_form(c.Send, "name"), "path")
KEY = text("key", "The message's key, for a workflow that receives by name and key.", text_form(c.Send, "key"))
MESSAGE_ID = idempotency_key("The id of the message. If you repeat the request with it, the message arrives once.")
START = text("start", "The workflow to start if the id is free. It also needs the scope `start`.", start.WORKFLOW_KEY)
ARGS = text(
    "args",
    "With `start`: the arguments, as JSON in the form of a start's body.",
    TextForm(rule="must be 1 to 4096 characters of JSON", longest=4096),
)
IF_EXISTS = choice("if_exists", "With `start`: `again` also starts a new run if the last one has ended.", "again")
_OF_START = (
    ARGS,
    IF_EXISTS,
    start.QUEUE,
    start.DELAY,
    start.TIMEOUT,
    start.SUBJECT,
    start.GROUP,
    start.PRIORITY,
    start.TAG,
)
START_PARAMETERS = (START, *_OF_START)


async def send_message(backend: Backend, request: ClientRequest) -> Response:
    """Send the body to the execution that has the id now."""
    call = await build_message(backend, request, request.get(MESSAGE_ID) or secrets.token_hex(16))
    await backend.ask(call)
    return respond({"id": call.execution_id, "message_id": call.message_id}, 202)


async def build_message(backend: Backend, request: ClientRequest, message_id: str) -> c.Send:
    """Return the call that sends the body. A large one is stored first."""
    how = await _read_start(backend, request)
    return c.Send(
        namespace=request.namespace,
        execution_id=request.execution_id,
        chain=ANY,
        message_id=message_id,
        name=request[NAME],
        key=request.get(KEY),
        payload=await write_value(backend, request, request.read_body()),
        start=how,
    )


async def _read_start(backend: Backend, request: ClientRequest) -> c.StartIfAbsent | None:
    if (key := request.get(START)) is None:
        if given := next((each.name for each in _OF_START if request.get(each) not in (None, ())), None):
            raise Invalid(f"{given}: is for the workflow to start: add `start`, or leave it out", member=given)
        return None
    request.require(Scope.START)
    if args := request.get(ARGS):
        check_json(args, backend.limits, 'pass JSON in `args`, such as ["Ada"]')
    workflow, _, version = key.partition("@")
    return c.StartIfAbsent(
        workflow=workflow,
        code_version=version or None,
        queue=request.get(start.QUEUE) or "default",
        input=await write_value(backend, request, RawJson(args.strip(" \t\r\n")) if args else NULL),
        if_exists=request.get(IF_EXISTS),
        delay_ms=request.get(start.DELAY),
        timeout_ms=request.get(start.TIMEOUT),
        subject=request.get(start.SUBJECT),
        group=request.get(start.GROUP),
        priority=request.get(start.PRIORITY),
        tags=start.read_tags(request),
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
    parameters=(NAME, KEY, *START_PARAMETERS, MESSAGE_ID),
    body={"description": "The payload, any JSON value. An empty body is null."},
    responses={202: ("The message is stored", refer_to("MessageStored"))},
)
