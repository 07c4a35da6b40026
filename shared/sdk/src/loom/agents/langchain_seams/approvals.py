"""Answers `HumanInTheLoopMiddleware` with Loom's approvals, instead of interrupting the graph.

As after an interrupt, the code that asks runs twice: it first raises its question, and then gets the answer.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from contextvars import ContextVar
from typing import Any

from langchain.agents.middleware import HumanInTheLoopMiddleware, human_in_the_loop
from langgraph.errors import GraphBubbleUp

from loom.agents.langchain_seams.runs import RUN, Run, is_in_run, is_recording
from loom.agents.seams import around, setting
from loom.agents.tool_calls import Denial, ask_approval
from loom.kernel.model.conversations import ToolCall
from loom.misuse import misuse

_answers: ContextVar[tuple[Run | None, list[Any]]] = ContextVar("loom_langchain_answers", default=(None, []))


class Asked(GraphBubbleUp):
    """Carries the value of the interrupt past other middleware."""


async def answer_questions(work: Callable[[], Awaitable[Any]], calls: list[Any]) -> Any:
    """Return the result of `work`, which may ask about these calls of tools."""
    answers: list[tuple[Any, Any]] = []
    while True:
        try:
            with setting(_answers, (RUN.get(), answers)):
                return await work()
        except Asked as asked:
            [question] = asked.args
        answers.append((question, await _answer(question, calls)))


def list_answers() -> list[Any]:
    """Return the answers that the running `work` gets."""
    return [answer for _, answer in _answers.get()[1]]


@around(HumanInTheLoopMiddleware, "aafter_model", when=is_recording)
async def _review(original: Any, middleware: Any, state: Any, runtime: Any) -> Any:
    for tool, review in middleware.interrupt_on.items() if RUN.get().has_approvals else ():
        if not {"approve", "reject"} <= set(review["allowed_decisions"]):
            raise misuse(f"Loom's approval of {tool} needs `approve` and `reject`: allow both, or pass approvals=False")
    calls: Any = next((message.tool_calls for message in reversed(state["messages"]) if message.type == "ai"), [])
    return await answer_questions(lambda: original(middleware, state, runtime), calls)


@around(human_in_the_loop, "interrupt", when=is_in_run)
def _interrupt(original: Any, question: Any, **options: Any) -> Any:
    run, answers = _answers.get()
    if run is not RUN.get() or not RUN.get().has_approvals:  # another run is one inside a step, which can't wait
        return original(question, **options)
    for asked, answer in answers:
        if _list_actions(asked) == _list_actions(question):
            return answer
    raise Asked(question)


async def _answer(question: Any, calls: list[Any]) -> Any:
    """The question is about one call or a batch. A batch lacks the ids, but has the calls in their order."""
    left = iter(calls)
    asked = [
        ToolCall(
            id=next((it for it in left if (it["name"], it["args"]) == (name, args)), calls[0])["id"],
            name=name,
            arguments=args,
        )
        for name, args in _list_actions(question)
    ]
    decisions = await asyncio.gather(*map(_decide, asked))
    return {"decisions": decisions} if "action_requests" in question else decisions[0]


def _list_actions(question: Any) -> list[tuple[str, Any]]:
    return [(action["name"], action["args"]) for action in question.get("action_requests", [question])]


async def _decide(call: ToolCall) -> dict[str, str]:
    answer = await ask_approval(RUN.get().options, call)
    if isinstance(answer, Denial):
        return {"type": "reject", "message": answer.deny}
    return {"type": "approve" if answer else "reject"}
