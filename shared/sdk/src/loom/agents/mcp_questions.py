"""The questions that an MCP tool asks its user (`input_required`), which become approvals.

A step can't wait for a person. So the step ends with the open questions, the workflow asks them, and a second step
calls the tool again with the answers, and with the state that the server has sent along with its questions.
"""

from __future__ import annotations

import inspect
import sys
from collections.abc import Awaitable, Callable, Sequence
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import cache, partial
from typing import Any

from loom.agents.seams import around, setting

Question = dict[str, Any]
"""The `message`, with the `schema` of a form or with a `url` to visit. An open question also has its `ORIGIN`."""

Answer = tuple[Question, dict[str, Any]]
"""A question, and the members of its `ElicitResult`."""

ROUNDS_MAX = 20  # in one call; a server may keep asking a question that was declined

ORIGIN = "origin"
"""The `server`'s name, its `state`, its `key` for the question, and the known `responses` for the other keys."""

_MEMBER = "loom_mcp_questions"  # of a step's result
_CAPABILITIES = "io.modelcontextprotocol/clientCapabilities"
_MISSING_CAPABILITY = "MISSING_REQUIRED_CLIENT_CAPABILITY"


@dataclass(slots=True)
class _Interview:
    """One attempt at a call."""

    answers: list[Answer]  # each is used once, so that a person hears of a question that comes again
    is_declined: bool  # further questions are declined too, or a timeout would only lead to the next question
    open: list[Question] = field(default_factory=list)
    is_required: bool = False  # the server has refused the call, because the client said that it can't ask its user

    def take_answer(self, question: Question) -> dict[str, Any] | None:
        """Return the answer to exactly this question. A consent doesn't carry over to another text or form."""
        for position, (asked, answer) in enumerate(self.answers):
            if {name: value for name, value in asked.items() if name != ORIGIN} == question:
                del self.answers[position]
                return answer
        return {"action": "decline"} if self.is_declined else None


_interview: ContextVar[_Interview | None] = ContextVar("loom_mcp_interview", default=None)


async def call_with_answers(run: Callable[[], Awaitable[Any]], answers: Sequence[Answer]) -> Any:
    """Return the result of `run`, which calls an MCP tool, or else a record for `list_questions`."""
    if hasattr(sys.modules.get("mcp.types"), "InputRequiredResult"):  # earlier versions of MCP have no such questions
        _install()
    interview = _Interview(list(answers), is_declined=any(answer["action"] != "accept" for _, answer in answers))
    with setting(_interview, interview):
        result = await run()
    return {_MEMBER: interview.open} if interview.open else result


def list_questions(record: object) -> list[Question]:
    """Return the open questions in the result of `call_with_answers`. Empty if the tool has finished."""
    return list(record[_MEMBER]) if isinstance(record, dict) and record.keys() == {_MEMBER} else []


@cache
def _install() -> None:
    """The clients of all three frameworks call their tools through this method."""
    around(sys.modules["mcp.client.session"].ClientSession, "call_tool", when=_interview.get)(_call_tool)


async def _call_tool(original: Any, session: Any, *args: Any, **options: Any) -> Any:
    from mcp import types

    interview = _interview.get()
    assert interview is not None
    if _has_own_handler(session):
        return await original(session, *args, **options)
    send = partial(original, session, *args, **options | {"allow_input_required": True})
    result = await _continue_call(send, session, interview) or await _send_first(send, session, interview)

    for _ in range(ROUNDS_MAX):
        if not isinstance(result, types.InputRequiredResult):
            return result
        requests = result.input_requests or {}
        if not requests or not all(isinstance(each, types.ElicitRequest) for each in requests.values()):
            break  # the server wants more time or the client's model, which is the framework's business
        questions = {key: _describe(request.params) for key, request in requests.items()}
        answers = {key: interview.take_answer(question) for key, question in questions.items()}
        known = {key: answer for key, answer in answers.items() if answer is not None}
        server = session.server_info and session.server_info.name
        origin = {"server": server, "state": result.request_state, "responses": known}
        interview.open = [questions[key] | {ORIGIN: origin | {"key": key}} for key in questions if key not in known]
        if interview.open:
            # The framework finishes the call as usual, but the model never gets this text.
            text = " ".join(question["message"] for question in interview.open)
            return types.CallToolResult(content=[types.TextContent(type="text", text=text)])
        responses = {key: types.ElicitResult.model_validate(answer) for key, answer in answers.items()}
        result = await send(input_responses=responses, request_state=result.request_state)

    if isinstance(result, types.InputRequiredResult) and not options.get("allow_input_required"):
        raise RuntimeError("the MCP tool needs an input that this client can't give, such as a model's answer")
    return result


async def _continue_call(send: Callable[..., Awaitable[Any]], session: Any, interview: _Interview) -> Any:
    """Send the newest answers with the server's state. Return None if the call has to begin anew.

    A call that began anew would repeat what the tool did before its question, such as creating a payment.
    """
    from mcp import MCPError, types

    origins = [(question.get(ORIGIN, {}), answer) for question, answer in interview.answers]
    if not origins or (state := origins[-1][0].get("state")) is None:
        return None
    given = {origin["key"]: answer for origin, answer in origins if origin.get("state") == state}
    answers = origins[-1][0]["responses"] | given
    responses = {key: types.ElicitResult.model_validate(answer) for key, answer in answers.items()}
    try:
        result = await _send_first(partial(send, input_responses=responses, request_state=state), session, interview)
    except MCPError as error:
        if error.code != types.INVALID_PARAMS:
            raise
        return None  # the state has expired, or the server has lost its key in a restart
    interview.answers.clear()
    return result


async def _send_first(send: Callable[[], Awaitable[Any]], session: Any, interview: _Interview) -> Any:
    """Only say that Loom can ask a person if the server insists. A server that can do without must not begin to ask."""
    from mcp import MCPError, types

    try:
        return await send()
    except MCPError as error:
        is_missing = error.code == getattr(types, _MISSING_CAPABILITY, None) and "elicitation" in str(error.data)
        if not is_missing:
            raise
    if not isinstance(session._stamp, _Declaring):  # MCP has no public way to declare a capability for one request
        session._stamp = _Declaring(session._stamp)
    interview.is_required = True
    return await send()


@dataclass(frozen=True, slots=True)
class _Declaring:
    """Wraps the function that adds a client's capabilities to each of its requests."""

    stamp: Callable[[dict[str, Any], Any], None]

    def __call__(self, request: dict[str, Any], options: Any) -> None:
        self.stamp(request, options)
        interview = _interview.get()
        meta = request.get("params", {}).get("_meta", {})
        if interview is not None and interview.is_required and _CAPABILITIES in meta:
            meta[_CAPABILITIES] = {**meta[_CAPABILITIES], "elicitation": {"form": {}, "url": {}}}


def _has_own_handler(session: Any) -> bool:
    """Return whether the application answers questions itself. The handlers of MCP and LangChain only refuse them."""
    handler = getattr(session, "_elicitation_callback", None)
    if handler is None:
        return False
    return not any(module.startswith(("mcp.client.", "langchain.mcp.")) for module in _list_modules(handler))


def _list_modules(handler: object) -> list[str]:
    """Return the module of a handler, and those of the handlers in it. FastMCP wraps one once or twice, by version."""
    if not inspect.isfunction(handler):
        return []
    is_wrapper = handler.__module__.startswith("fastmcp.")
    wrapped = inspect.getclosurevars(handler).nonlocals.values() if is_wrapper else ()
    return [handler.__module__, *(module for each in wrapped for module in _list_modules(each))]


def _describe(request: Any) -> Question:
    if request.mode == "url":
        return {"message": request.message, "url": str(request.url)}
    return {"message": request.message, "schema": request.requested_schema}
