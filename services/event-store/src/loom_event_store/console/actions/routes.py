"""The routes of all actions. Each needs the scope of its call, and `refuse_forgery` has checked a POST before it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial

from fastapi import APIRouter
from htpy import fragment
from starlette.requests import Request
from starlette.responses import HTMLResponse, Response

from loom.errors import LoomError
from loom.wire.scopes import Scope
from loom_event_store.clients.backend import Backend
from loom_event_store.console.actions import approvals, executions, flow_control, schedules, start
from loom_event_store.console.actions.form import Press
from loom_event_store.console.actions.questions import Action, show_question
from loom_event_store.console.buttons import ACTIONS
from loom_servicekit.access.gate import admit_scope, needs
from loom_servicekit.pages.errors import show_error
from loom_servicekit.pages.frame import HEADERS
from loom_servicekit.pages.parts import show_command

ALL = (start.ACTION, approvals.ACTION, *executions.ACTIONS, *flow_control.ACTIONS, *schedules.ACTIONS)


def router(backend: Backend) -> APIRouter:
    """Return three routes for each action. Those that only read declare `read`, so the audit log leaves them out."""
    routes = APIRouter(include_in_schema=False)

    def add(method: str, path: str, scope: Scope, respond: Callable[[Press], Awaitable[Response]]) -> None:
        @routes.api_route(path, methods=[method])
        @needs(scope, on_error=show_error)
        async def serve(request: Request) -> Response:
            return await respond(Press(backend, request, await request.body()))

    for action in ALL:
        path = f"/{ACTIONS}/{{namespace}}/{action.verb.name}"
        add("GET", path, Scope.READ, partial(_ask, action))
        add("POST", path, action.verb.scope, partial(_act, action))
        add("POST", f"{path}/commands", Scope.READ, partial(_write_commands, action))
    return routes


async def _ask(action: Action, press: Press, error: LoomError | None = None) -> Response:
    admit_scope(press.caller, action.verb.scope, press.namespace)
    return await show_question(press, action.verb, await action.ask(press), error)


async def _act(action: Action, press: Press) -> Response:
    try:
        return await action.act(press)
    except LoomError as error:
        return await _ask(action, press, error)


async def _write_commands(action: Action, press: Press) -> Response:
    """Return the commands for what was typed so far, with which the script replaces those on the page."""
    commands = (await action.ask(press)).commands
    return HTMLResponse(str(fragment[map(show_command, commands)]), headers=HEADERS)
