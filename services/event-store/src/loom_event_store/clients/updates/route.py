"""The request for the stream."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import Any, get_args

from starlette.responses import Response

from loom.errors import Contended
from loom.kernel.store.validation import TextForm
from loom.wire.scopes import Scope
from loom_event_store.api.streams import MEDIA_TYPE, NO_IDS, STREAM_S
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest
from loom_event_store.clients.operations import Operation, describe_text, refer_to
from loom_event_store.clients.parameters import duration, flag, text
from loom_event_store.clients.updates import messages as m
from loom_event_store.clients.updates.connection import StreamResponse
from loom_event_store.clients.updates.feed import Feed, Options
from loom_servicekit.api.routes import Request, Route
from loom_servicekit.api.schemas import schema_of
from loom_servicekit.http.problems import problem_of

_MESSAGES = get_args(m.Message)
_TYPES = [m.type_of(message) for message in _MESSAGES]
_ID = TextForm(rule="must be the id of a message of this stream", pattern=f"{m.LAST_ID}|{m.CURSOR_ID}")
_SOME_TYPES = TextForm(
    rule=f"must be some of {', '.join(_TYPES)}, with commas between them",
    pattern="({0})(,({0}))*".format("|".join(_TYPES)),
)

LAST_EVENT_ID = text("Last-Event-ID", "The id of the last message that you have. Browsers send it.", _ID, "header")
AFTER = replace(
    text("after", "The id of the last message that you have, if there is no header Last-Event-ID.", _ID), blanks=NO_IDS
)
ALL_RUNS = flag("all_runs", "Begin with the first run that is kept. With `false`, begin with the newest run.")
WAIT_FOR_START = flag("wait_for_start", "Wait if no execution has this id yet, instead of responding with 404.")
ONLY = text("only", "The types of messages to send, such as `report,emit`. You always get `end`.", _SOME_TYPES)
WAIT = duration("wait", "How long to keep the stream open, at most 5m. With `0s` you get what has happened so far.")


async def stream_updates(backend: Backend, request: ClientRequest) -> Response:
    """Return the stream. A browser gives up after any other status than 200, so the stream reports passing errors."""
    last_id = request.get(LAST_EVENT_ID) or request.get(AFTER)
    if last_id == m.LAST_ID:
        return Response(status_code=204)
    only, wait_ms = request.get(ONLY), request.get(WAIT)
    options = Options(
        after=None if last_id is None else m.parse_id(last_id),
        all_runs=request.get(ALL_RUNS) is not False,
        wait_for_start=request.get(WAIT_FOR_START) is True,
        unwanted=() if only is None else set(_TYPES) - set(only.split(",")),
        wait_s=STREAM_S if wait_ms is None else wait_ms / 1000,
    )
    feed = Feed(backend, request, options)
    with suppress(Contended):
        await feed.locate()
    return StreamResponse(feed.fill)


def report_outages(route: Route) -> Route:
    """If this is the stream's route, let it also report in a stream that the namespace's shard can't be reached."""

    async def act(call: None, request: Request) -> object:
        try:
            return await route.act(call, request)
        except Contended as error:
            problem = m.format_message("problem", problem_of(error, request.path))
            return StreamResponse(lambda connection: connection.add(problem))

    return replace(route, act=act) if route.template == UPDATES.full_template else route


def describe_messages() -> dict[str, Any]:
    """Return the schema of each message, to which `SCHEMAS` refers."""
    return {message.__name__: schema_of(message) for message in _MESSAGES}


MODELS = {**{m.type_of(message): message.__name__ for message in _MESSAGES}, "end": "Result", "problem": "Problem"}

SCHEMAS = {
    "Update": {
        "type": "object",
        "description": "A server-sent event in the stream of updates.",
        "properties": {
            "event": describe_text(f"The type of the message: {', '.join(MODELS)}."),
            "id": describe_text("The id with which a new connection continues after this message."),
            "data": {
                **describe_text("The message, as JSON in one line."),
                "contentMediaType": "application/json",
                "contentSchema": {"anyOf": [refer_to(name) for name in MODELS.values()]},
            },
        },
    },
}

UPDATES = Operation(
    method="GET",
    template="/executions/{execution_id}/updates",
    scope=Scope.READ,
    act=stream_updates,
    summary="Watch an execution as server-sent events",
    description=(
        "Get what has happened and what happens next, in all runs of the execution: reports and results of steps, "
        "emitted events, approvals, the status and the end.\n\n"
        "A stream lasts up to five minutes. Connect again with the id of the last message, as `EventSource` does."
    ),
    parameters=(LAST_EVENT_ID, AFTER, ALL_RUNS, WAIT_FOR_START, ONLY, WAIT),
    responses={
        200: ("A text that consists of updates", {"anyOf": [{"type": "string"}, refer_to("Update")]}),
        204: ("You already have the message `end`", None),
    },
    media_type=MEDIA_TYPE,
)
