"""The route that decides an approval."""

from __future__ import annotations

from typing import Any

from loom.client.values.plain import escape_look_alikes
from loom.errors import Invalid
from loom.kernel import calls as c
from loom.kernel.store.validation import text_form
from loom.wire.scopes import Scope
from loom_event_store.clients import results
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest
from loom_event_store.clients.operations import Operation, describe_text, refer_to
from loom_event_store.clients.parameters import idempotency_key, text

KEY = text("key", "The key of the approval, as `GET /approvals` lists it.", text_form(c.Decide, "key"), "path")
NAME = text("decided_by", "Your name, if the server has no access control.", text_form(c.Decide, "decided_by"))
RETRY_KEY = idempotency_key("If you repeat the request with this key, you get the same response instead of a 409.")


async def decide_approval(backend: Backend, request: ClientRequest) -> dict[str, Any]:
    """Take the body for the decision."""
    if not request.http.body.strip():  # a forgotten body must not decide
        raise Invalid("the body is empty: send the decision in it, such as true or false")
    call = c.Decide(
        namespace=request.namespace,
        execution_id=request.execution_id,
        key=request[KEY],
        decision=escape_look_alikes(request.read_body()),
        decided_by=request.get(NAME),
        batch_id=request.get(RETRY_KEY),
    )
    decided = await backend.ask(call)
    return {"id": call.execution_id, "key": call.key, "decision": decided.decision, "decided_by": decided.decided_by}


SCHEMAS = {
    "DecisionRecorded": {
        "type": "object",
        "description": "The decision that counts.",
        "required": ["id", "key", "decision", "decided_by"],
        "properties": {
            "id": results.ID,
            "key": describe_text("The key of the approval."),
            "decision": {"description": "The body of the request."},
            "decided_by": {"type": ["string", "null"], "description": "The name of your key or token, if it is known."},
        },
    }
}

DECIDE = Operation(
    method="POST",
    template="/executions/{execution_id}/decide/{key}",
    scope=Scope.DECIDE,
    act=decide_approval,
    summary="Decide an approval of an execution",
    description="Answer a `ctx.approval`, even while no worker runs. A second decision gets `already-decided` (409).",
    parameters=(KEY, NAME, RETRY_KEY),
    body={"description": "The decision: a JSON value that fits the approval's schema, by default true or false."},
    needs_body=True,
    responses={200: ("The decision is recorded", refer_to("DecisionRecorded"))},
)
