"""The route that returns the document of a namespace."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Sequence
from dataclasses import replace

from starlette.responses import Response

from loom.client.values.storage import Asker
from loom.errors import TooLarge, UnknownWorkflow
from loom.ids import Namespace
from loom.kernel import calls as c
from loom.kernel.store.validation import text_form
from loom.stores.event_store import iterate_pages
from loom.wire.scopes import Scope
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest
from loom_event_store.clients.operations import Operation
from loom_event_store.clients.parameters import text
from loom_servicekit.http.headers import JSON
from loom_servicekit.http.long_responses import PiecewiseResponse

VERSIONS_MAX = 2_000
SCHEMAS_CHARS = 8 << 20

WORKFLOW = replace(
    text("workflow", "Describe only this workflow. Repeat it for several.", text_form(c.Start, "workflow")),
    is_repeatable=True,
)


async def read_openapi(backend: Backend, request: ClientRequest) -> Response:
    """Respond with the document."""
    document = await make_document(backend.ask, request.namespace, request.get_all(WORKFLOW))
    await request.http.take_room(len(document))
    return PiecewiseResponse(document, 200, [(b"content-type", JSON)])


async def make_document(ask: Asker, namespace: Namespace, workflows: Sequence[str]) -> bytes:
    """Return the JSON for these workflows, or for all. A thread makes it. Raises UnknownWorkflow or TooLarge."""
    from loom_event_store.typed_starts.document import build_document

    known = list[c.KnownWorkflow]()
    chars = 0
    for workflow in dict.fromkeys(workflows) or (None,):
        async for item in _list_versions(ask, c.ListWorkflows(namespace=namespace, workflow=workflow)):
            known.append(item)
            chars += len(item.input_schema or "") + len(item.result_schema or "")
            if len(known) > VERSIONS_MAX or chars > SCHEMAS_CHARS:
                raise TooLarge("the workflows don't fit into one document: choose some with ?workflow= or --workflow")
    return await asyncio.to_thread(lambda: json.dumps(build_document(namespace, known)).encode())


async def _list_versions(ask: Asker, call: c.ListWorkflows) -> AsyncIterator[c.KnownWorkflow]:
    is_first = True
    async for page in iterate_pages(ask, call):
        if is_first and call.workflow is not None and not page.items:
            # A misspelt name would otherwise give a client that silently lacks the workflow.
            raise UnknownWorkflow(
                f"no worker has published the workflow {call.workflow}: check the name, or run a worker"
            )
        is_first = False
        for item in page.items:
            yield item


DOCUMENT = Operation(
    method="GET",
    template="/openapi.json",
    scope=Scope.READ,
    act=read_openapi,
    summary="Get a document for generators of clients",
    description="Get the routes that an application needs, with a typed start for each workflow of the namespace.",
    parameters=(WORKFLOW,),
    responses={200: ("A document in OpenAPI 3.0", {"type": "object"})},
)
