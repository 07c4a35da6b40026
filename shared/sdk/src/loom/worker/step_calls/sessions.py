"""SQLAlchemy's `scoped_session`, which gives each attempt its own sessions.

It usually has one session for each thread. But a thread runs one job after another, and all async jobs share a thread,
so a job would commit the rows that another one has left behind.
"""

from __future__ import annotations

import sys
import threading
import traceback
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import cache, partial
from importlib.machinery import ModuleSpec
from types import FrameType, ModuleType
from typing import Any

from loom.client.running_step import RUNNING_STEP

_MODULE = "sqlalchemy.orm.scoping"
_POOLS = ("threading", "concurrent.", "anyio.", "asgiref.", "loom.")
"""The modules whose frames a thread has between two calls, too."""

ENDED = (
    "the step that opened this session has ended, and Loom has rolled its transaction back: "
    "let the step wait for all its tasks and threads"
)


class Sessions:
    """The sessions of one attempt. Any thread may use this."""

    def __init__(self) -> None:
        self._registries: dict[Any, Any] = {}  # by the registry that they replace
        self._opened: list[tuple[Any, int]] = []  # each session with its thread
        self._calls: dict[int, FrameType] = {}  # for each thread, the last call that has used a session

    def choose_registry(self, shared: Any) -> Any:
        """Return the attempt's own version of a registry, with the same scopes."""
        if call := _locate_outermost_call():
            self._calls[threading.get_ident()] = call
        if shared not in self._registries:
            scope = [shared.scopefunc] if hasattr(shared, "scopefunc") else []
            self._registries.setdefault(shared, type(shared)(partial(self._open, shared.createfunc), *scope))
        return self._registries[shared]

    def _open(self, make_session: Callable[[], Any]) -> Any:
        session = make_session()
        self._opened.append((session, threading.get_ident()))
        return session

    def close(self) -> None:
        """Roll back the transactions that are still open, so that they keep neither locks nor connections."""
        if not self._registries:
            return
        opened, self._opened = self._opened, []
        for session, thread in opened:
            # A thread that the step hasn't waited for may be in the middle of a statement.
            if session.in_transaction() and not self._is_in_use(thread):
                _abandon(session)
        self._calls.clear()

    def _is_in_use(self, thread: int) -> bool:
        innermost = sys._current_frames().get(thread)
        if thread == threading.get_ident() or innermost is None:
            return False
        return any(frame is self._calls.get(thread) for frame, _ in traceback.walk_stack(innermost))


def _locate_outermost_call() -> FrameType | None:
    """Return the frame of the call that a pool has given to this thread."""
    call = None
    for frame, _ in traceback.walk_stack(sys._getframe()):
        if not frame.f_globals.get("__name__", "").startswith(_POOLS):
            call = frame
    return call


def _abandon(session: Any) -> None:
    from sqlalchemy import event

    # A task that outlives its step would otherwise commit the second half of its rows.
    event.listen(session, "before_commit", _refuse_commit)
    with suppress(Exception):  # the connection is lost, and so is its transaction
        session.close()


def _refuse_commit(_: object) -> None:
    raise RuntimeError(ENDED)


@cache  # once in each process
def separate_sessions() -> None:
    """Let every `scoped_session` use the running attempt's sessions, even if only a step imports SQLAlchemy."""
    sys.meta_path.insert(0, _ImportWatcher())
    if _MODULE in sys.modules:
        _replace_registry(__import__(_MODULE, fromlist=["scoped_session"]))  # waits for an import in another thread


def _replace_registry(scoping: ModuleType) -> None:
    scoping.scoped_session.registry = property(_get_registry, _set_registry)


def _get_registry(scoped: object) -> Any:
    shared = vars(scoped)["registry"]
    step = RUNNING_STEP.get()
    if step is None or step._sessions is None:
        return shared
    return step._sessions.choose_registry(shared)


def _set_registry(scoped: object, registry: object) -> None:
    vars(scoped)["registry"] = registry


class _ImportWatcher:
    """A finder that leaves the search to the other finders, and changes the module as soon as it is loaded."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        if name != _MODULE:
            return None
        for finder in sys.meta_path[sys.meta_path.index(self) + 1 :]:
            spec = finder.find_spec(name, path, target)
            if spec is not None and spec.loader is not None:
                vars(spec.loader)["exec_module"] = partial(_load, spec.loader.exec_module)
                return spec
        return None


def _load(exec_module: Callable[[ModuleType], None], module: ModuleType) -> None:
    exec_module(module)
    if module.__name__ == _MODULE:  # one loader may serve a whole archive
        _replace_registry(module)
