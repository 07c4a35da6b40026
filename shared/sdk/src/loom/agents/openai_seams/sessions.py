"""Reads and writes of a session as steps. A replay gets the history that the first run got, and adds nothing."""

from __future__ import annotations

import hashlib
import json
from typing import Any

from agents import OpenAIConversationsSession, run
from agents.run_internal import run_loop, session_persistence

from loom.agents.openai_seams.runs import RUN, is_recording
from loom.agents.seams import around, do_chore, refuse
from loom.agents.tool_calls import lend
from loom.worker.this_step import this_step

LATER_ITEMS_MAX = 100  # if others add more between a crash and the next attempt, that attempt writes again

_LASTING = 'a session in a file or a database, such as SQLiteSession(id, "chats.db")'


@around(run, "_session_get_items", when=is_recording)
@around(run_loop, "_session_get_items", when=is_recording)
@around(session_persistence, "_session_get_items", when=is_recording)
async def _load(original: Any, session: Any, *args: Any, history_window: Any = None, **options: Any) -> Any:
    """The session notes in `history_window` whether it has cut the history."""

    async def load() -> Any:
        items = await original(session, *args, history_window=history_window, **options)
        return {"items": items, "limit": history_window and history_window.limit}

    _refuse_unfit(session)
    record = await do_chore("load_session", RUN.get().agent, load)
    if history_window is not None:
        history_window.limit = record["limit"]
    return record["items"]


@around(session_persistence, "_session_add_items", when=is_recording)
async def _save(original: Any, session: Any, items: list[Any], **options: Any) -> None:
    async def save() -> None:
        tail = await session_persistence._session_get_items(session, len(items) + LATER_ITEMS_MAX, **options)
        if not await _is_written(items, tail):
            with lend({"session": [session]}, tool=None, instead=_LASTING) as lent:  # in a list, only data is watched
                await original(*lent["session"], items, **options)

    await do_chore("save_session", RUN.get().agent, save)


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
