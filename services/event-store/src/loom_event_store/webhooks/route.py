"""The route for signed starts."""

from __future__ import annotations

import asyncio
import hashlib
import time
from collections.abc import Sequence
from contextlib import suppress
from functools import partial

from starlette.responses import Response

from loom import metrics
from loom.client.values.plain import escape_look_alikes
from loom.client.values.storage import INLINE_BYTES
from loom.errors import AlreadyExists, Deleted, Invalid, KeyReused, NotFound, Unauthenticated
from loom.ids import ExecutionId, Namespace
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.operations import describe_content, respond
from loom_event_store.clients.parameters import text
from loom_event_store.webhooks.bodies import read_argument
from loom_event_store.webhooks.settings import NAME, Webhook
from loom_event_store.webhooks.signatures import Signed, check_time
from loom_servicekit.access.gate import Need
from loom_servicekit.api.routes import Request, Route
from loom_servicekit.api.schemas import responses_of
from loom_servicekit.http.bodies import SMALL_BYTES

PREFIX = "/v1/webhooks/"
TEMPLATE = PREFIX + "{webhook}"
DIGEST_CHARS = 32  # of an id, so that no two deliveries share one

_MARKER = RawJson('{"loom.')


def make_route(backend: Backend, webhooks: Sequence[Webhook]) -> Route:
    """Return the route. It checks signatures even without access control, and a key doesn't replace one."""
    by_name = {webhook.name: webhook for webhook in webhooks}

    async def act(call: None, request: Request) -> object:
        if (webhook := by_name.get(request.names["webhook"])) is None:
            raise NotFound("no webhook has this name: correct the URL, or add the name to LOOM_WEBHOOKS")
        receive = partial(_receive, backend, webhook, _admit(webhook, request))
        request.names = {**request.names, "namespace": webhook.namespace}
        return await backend.router.act_on_owner(TEMPLATE, receive, call, request)

    return Route(method="POST", template=TEMPLATE, need=Need(None), act=act, describe=_OPERATION.copy)


async def _receive(backend: Backend, webhook: Webhook, signed: Signed, call: None, request: Request) -> Response:
    """The argument isn't checked. An execution that blocks on it can be resumed, but a refused delivery may be lost."""
    if request.query:
        raise Invalid("a webhook takes no query, because nobody signs it: remove it from the URL")
    provider = webhook.provider
    read = partial(read_argument, request.body, provider.form_field, provider.members, backend.limits)
    argument = read() if len(request.body) <= SMALL_BYTES else await asyncio.to_thread(read)
    if (digest := provider.identify(signed, request.body, argument.members)) is None:
        echo = {name: RawJson(text.decode()) for name, text in argument.members.items() if name == provider.echo_member}
        return respond({"id": None, **echo}, 200)
    execution_id = ExecutionId(f"{webhook.name}-{digest[:DIGEST_CHARS]}")
    await _start_once(backend, webhook, execution_id, argument.json)
    return Response() if provider.shows_responses else respond({"id": execution_id}, 202)


def _admit(webhook: Webhook, request: Request) -> Signed:
    try:
        signed = webhook.provider.verify(webhook.keys, request.headers, request.body)
        check_time(signed, time.time())
    except Unauthenticated as error:
        metrics.ACCESS_DENIED.add(code=error.code)
        raise
    return signed


async def _start_once(backend: Backend, webhook: Webhook, execution_id: ExecutionId, argument: bytes) -> None:
    """If the id is taken, the delivery has come before. Its body, the settings or the execution may have changed."""
    workflow, _, version = webhook.workflow.partition("@")
    call = c.Start(
        namespace=webhook.namespace,
        execution_id=execution_id,
        batch_id=execution_id,
        workflow=workflow,
        code_version=version or None,
        queue=webhook.queue,
        input=await _write_input(backend, webhook.namespace, argument),
    )
    with suppress(KeyReused, AlreadyExists, Deleted):
        await backend.ask(call)


async def _write_input(backend: Backend, namespace: Namespace, argument: bytes) -> RawJson:
    """Return what stands for the input in a start. A large one is stored first, and never decoded as UTF-8."""
    data = b"".join((b"[", argument.replace(_MARKER.encode(), escape_look_alikes(_MARKER).encode()), b"]"))
    if len(data) <= INLINE_BYTES:
        return RawJson(data.decode())
    stored = await backend.ask(c.PutValue(namespace=namespace, digest=hashlib.sha256(data).hexdigest(), data=data))
    return stored.payload


def _describe_response(description: str, kind: str, about_id: str) -> dict[str, object]:
    id = {"type": kind, "description": about_id}
    return describe_content(description, {"type": "object", "required": ["id"], "properties": {"id": id}})


_OPERATION = {
    "tags": ["webhooks"],
    "operationId": "receive_webhook",
    "summary": "Start a workflow with a signed delivery",
    "description": (
        "Start the workflow that the setting `LOOM_WEBHOOKS` has for this name, once for each delivery.\n\n"
        "The request needs no key, but the headers of its provider: `webhook-id`, `webhook-timestamp` and "
        "`webhook-signature` for Standard Webhooks, `X-Hub-Signature-256` for GitHub, `Stripe-Signature`, or "
        "`X-Slack-Signature` and `X-Slack-Request-Timestamp`. A delivery of Slack gets an empty 200."
    ),
    "parameters": [text("webhook", "The webhook's name in the settings.", NAME, "path").describe()],
    "requestBody": describe_content("The workflow's only argument, as JSON or as a form.", {}),
    "responses": {
        **responses_of({}),
        "200": _describe_response("A ping, which starts nothing", "null", "Always null."),
        "202": _describe_response("The delivery has an execution", "string", "The id of the execution."),
    },
}
