"""Reads and writes of a session as steps. A replay gets the history that the first run got, and adds nothing.

Before some writes, the SDK reads the last items, only to recognise that write after an error. Its versions do so before
different writes. So a replay makes exactly those of these reads that its log has.
"""

from __future__ import annotations

import hashlib
import inspect
import json
from typing import Any

from agents import OpenAIConversationsSession, SQLiteSession
from agents.memory.session import _current_history_window
from agents.run import AgentRunner, Runner

from loom.agents.openai_seams.models import renew_seam
from loom.agents.openai_seams.runs import RUN, is_in_run, is_recording
from loom.agents.seams import around, do_chore, own_branch, read_loop, refuse
from loom.agents.tool_calls import lend
from loom.worker.context import current_context
from loom.worker.this_step import this_step

LATER_ITEMS_MAX = 100  # if others add more between a crash and the next attempt, that attempt writes again

_LASTING = 'a session in a file or a database, such as SQLiteSession(id, "chats.db")'


@around(Runner, "run", when=is_in_run)
async def _run(original: Any, *args: Any, **others: Any) -> Any:
    """Every run passes here or below, also that of a guardrail, which may ask its model beside the main agent."""
    renew_seam()
    if not is_recording():
        # A tool runs this agent inside its step.
        return await original(*args, **others)
    with own_branch():
        return await _give_session(original, *args, **others)


@around(Runner, "run_streamed", when=is_in_run)
def _run_streamed(original: Any, *args: Any, **others: Any) -> Any:
    renew_seam()
    if not is_recording():
        return original(*args, **others)
    with own_branch():
        return _give_session(original, *args, **others)


@around(AgentRunner, "run", when=is_recording)
@around(AgentRunner, "run_streamed", when=is_recording)
def _give_session(original: Any, *args: Any, session: Any = None, **others: Any) -> Any:
    """These two seams aren't enough. If Sentry starts first, it keeps the original methods of the default runner."""
    is_ready = session is None or isinstance(session, _RecordedSession)
    return original(*args, session=session if is_ready else _RecordedSession(session), **others)


@around(SQLiteSession, "__init__", when=current_context)
def _open_file(original: Any, *args: Any, **others: Any) -> None:
    """This only creates the tables if they are missing, so a replay may repeat it."""
    with read_loop().context.unchecked():
        original(*args, **others)


class _RecordedSession:
    """A session of the SDK's protocol that uses another session in steps."""

    def __init__(self, inner: Any) -> None:
        _refuse_unfit(inner)
        self._inner = inner
        self.session_id = getattr(inner, "session_id", None)
        self.session_settings = getattr(inner, "session_settings", None)

    async def get_items(self, *, wrapper: Any = None, **options: Any) -> Any:
        """A store remembers in the SDK's window whether it has cut the history."""
        if "limit" in options and _locate_next_step() == "save_session":
            return []
        window = _current_history_window.get()

        async def load() -> Any:
            if window is not None:
                window.reader = self._inner.get_items
            return {
                "items": await _call(self._inner, "get_items", wrapper, **options),
                "limit": window and window.limit,
            }

        record = await do_chore("load_session", RUN.get().agent, load)
        if window is not None:
            window.limit = record["limit"]
        return record["items"]

    async def add_items(self, items: list[Any], *, wrapper: Any = None, **options: Any) -> None:
        async def save() -> None:
            tail = await _call(self._inner, "get_items", wrapper, limit=len(items) + LATER_ITEMS_MAX)
            if not await _is_written(items, tail):
                with lend({"session": [self._inner]}, tool=None, instead=_LASTING) as lent:  # a list: only data counts
                    await _call(lent["session"][0], "add_items", wrapper, items, **options)

        if _locate_next_step() == "load_session":
            await self.get_items(wrapper=wrapper, limit=1)
        await do_chore("save_session", RUN.get().agent, save)

    async def pop_item(self, *, wrapper: Any = None) -> None:
        refuse("the removal of a session's items", "a step")

    clear_session = pop_item


def _locate_next_step() -> str | None:
    return read_loop().context._state.locate_next_step("load_session", "save_session")


async def _call(session: Any, method: str, wrapper: Any, *args: Any, **options: Any) -> Any:
    """As in the SDK, a method may be sync, and only gets the run's context if all methods accept that."""
    methods = [getattr(session, name, None) for name in ("get_items", "add_items", "pop_item", "clear_session")]
    if wrapper is not None and all(each and "wrapper" in inspect.signature(each).parameters for each in methods):
        options["wrapper"] = wrapper
    result = getattr(session, method)(*args, **options)
    return await result if inspect.isawaitable(result) else result


async def _is_written(items: list[Any], tail: list[Any]) -> bool:
    """Return whether an earlier attempt has added the items. Equal ones may have been there before the first."""
    checkpoint = this_step().checkpoint
    digest = hashlib.sha256(json.dumps(tail, sort_keys=True, default=str).encode()).digest()
    if (before := await checkpoint.get()) is None:
        await checkpoint.put(digest)
        return False
    return digest != before and any(tail[at : at + len(items)] == items for at in range(len(tail)))


def _refuse_unfit(session: Any) -> None:
    """These sessions keep a state in their object, which another worker wouldn't have."""
    if isinstance(session, OpenAIConversationsSession):
        refuse("an OpenAIConversationsSession", "the argument `conversation_id`")
    if hasattr(session, "run_compaction"):
        refuse("a session that compacts itself", "its underlying session, and call `run_compaction` in a step")
    if getattr(session, "_is_memory_db", False):
        refuse("a session in memory", _LASTING)
