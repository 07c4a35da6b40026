"""The frames of a workflow function: the line of the user's code at which it stands, and its variables."""

from __future__ import annotations

import asyncio
import os
import reprlib
import sysconfig
import traceback
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from types import FrameType

from loom.errors import NotReplaySafe
from loom.kernel.model.command_ids import iterate_branches
from loom.worker.context import Context
from loom.worker.event_loop.tasks import WorkflowTask
from loom.worker.mistakes.own_code import name_module, walk_awaits
from loom.worker.replay.instance import WorkflowInstance

_NOT_OWN = ("loom", "loom_cli", "pydantic")  # packages
_STDLIB = sysconfig.get_path("stdlib")

_REPR = reprlib.Repr()
_REPR.maxstring = _REPR.maxother = _REPR.maxlong = 2_000
_REPR.maxlist = _REPR.maxtuple = _REPR.maxdict = _REPR.maxset = _REPR.maxfrozenset = _REPR.maxdeque = 100

FrameLine = tuple[FrameType, int]
"""A frame and a line in it."""


@dataclass(frozen=True, slots=True, order=True)
class SourceLine:
    """A line of the user's code."""

    file: str
    line: int
    function: str

    def __str__(self) -> str:
        return f"{self.file}:{self.line} in {self.function}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Scope:
    """The variables of one frame, as text."""

    branch: str
    place: SourceLine
    variables: dict[str, str]


class Frames:
    """The frames of one workflow function. Create it before the function starts, whose frame it keeps after the end."""

    def __init__(self, instance: WorkflowInstance) -> None:
        assert instance.loop.watcher is not None
        self._loop = instance.loop
        self._code = instance.findings.own.code
        self._main: list[FrameType] = []
        self._tasks: dict[str, WorkflowTask] = {}
        instance.loop.watcher.on_leave = self._catch

    def _catch(self, frame: FrameType) -> None:
        if frame.f_code is self._code:
            self._main = [frame]

    def locate(self, branch: str) -> SourceLine | None:
        """Return where this branch waits. If it doesn't exist, its nearest ancestor counts, at last the main one."""
        branches = self._list_branches(branch)
        nearest = next((each for each in iterate_branches(branch) if each in branches), "0")
        return locate_innermost((frame, frame.f_lineno) for frame in branches[nearest])

    def list_scopes(self) -> tuple[Scope, ...]:
        """Return the variables of the user's frames in all branches, the outermost frame first."""
        return tuple(
            Scope(branch=branch, place=_make_source_line(frame, frame.f_lineno), variables=_show_variables(frame))
            for branch, frames in self._list_branches().items()
            for frame in frames
        )

    def _list_branches(self, above: str | None = None) -> dict[str, list[FrameType]]:
        """Return the frames of all branches, or only of the branch `above` and its ancestors."""
        if above is None or above not in self._tasks:  # each item of a large map may ask for its own location
            found = sorted((each for each in asyncio.all_tasks(self._loop) if isinstance(each, WorkflowTask)), key=hash)
            self._tasks = {task.branch: task for task in found}
        names = list(self._tasks) if above is None else list(iterate_branches(above))
        tasks = [self._tasks[name] for name in names if name in self._tasks and not self._tasks[name].done()]
        stacks = {task.branch: list(filter(_is_own, walk_awaits(task.get_coro()))) for task in tasks}
        return {"0": self._main} | {branch: frames for branch, frames in stacks.items() if frames}


def locate_error(error: BaseException) -> SourceLine | None:
    """Return the line of the user's code that raised the error, or at which it arrived."""
    if isinstance(error, NotReplaySafe) and (location := error._location):
        return SourceLine(shorten_path(location.file), int(location.line), location.function)
    return locate_innermost(traceback.walk_tb(error.__traceback__))


def locate_innermost(frames: Iterable[FrameLine]) -> SourceLine | None:
    """Return the last location in the user's code, and prefer it to one in a package. None if there is none."""
    locations = [_make_source_line(frame, line) for frame, line in frames if _is_own(frame)]
    own = [location for location in locations if not _is_installed(location.file)]
    return (own or locations)[-1] if locations else None


def shorten_path(text: str) -> str:
    """Return a text that begins with a path, without the current folder."""
    return text.removeprefix(f"{Path.cwd()}{os.sep}")


def show_value(value: object) -> str:
    """Return the value's `repr`, with long texts and lists cut short."""
    return _REPR.repr(value)


def _is_own(frame: FrameType) -> bool:
    file = frame.f_code.co_filename
    if name_module(frame).partition(".")[0] in _NOT_OWN or file.startswith("<frozen "):
        return False
    return not file.startswith(_STDLIB) or _is_installed(file)


def _is_installed(file: str) -> bool:
    return f"-packages{os.sep}" in file


def _make_source_line(frame: FrameType, line: int) -> SourceLine:
    return SourceLine(shorten_path(frame.f_code.co_filename), line, frame.f_code.co_name)


def _show_variables(frame: FrameType) -> dict[str, str]:
    variables = frame.f_locals.items()
    return {name: show_value(value) for name, value in variables if not isinstance(value, Context)}
