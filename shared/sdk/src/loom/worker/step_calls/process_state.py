"""State that all steps of a process share: the working directory, the environment variables, stdout and stderr.

If a job changes it for one customer, the job beside it reads another customer's files. So the change is refused before
it happens. An audit hook would see the same calls, but it slows down all other code of the process.
"""

from __future__ import annotations

import contextlib
import functools
import os
import sys
import traceback
from collections.abc import Callable
from types import FrameType
from typing import Any

from loom.client.running_step import RUNNING_STEP
from loom.misuse import misuse
from loom.worker.mistakes.own_code import OwnCode, name_module

_MAPPINGS = ("os", "collections.abc", "_collections_abc")
"""The modules of the methods of `os.environ`."""

_IMPORTS = ("importlib._bootstrap", "_frozen_importlib")

_originals: dict[str, str | None] = {}  # the value of each variable before a step first changed it
_constants: dict[str, str] = {}  # the last value that a step has given to each variable


class ProcessGuard:
    """Refuses the changes of one attempt that would reach other steps."""

    def __init__(self, step: str, function: Callable[..., Any]) -> None:
        self._step = step
        self._function = function
        self._pid = os.getpid()
        self._refusal: ValueError | None = None

    def raise_refusal(self) -> None:
        """Raise the first refusal again. A step that has caught it has gone on without its change."""
        if self._refusal is not None:
            raise self._refusal

    def check_directory(self, path: Any) -> None:
        """Raise unless the process is in this directory already."""
        with contextlib.suppress(OSError):  # the call itself reports a missing directory
            if not os.path.samefile(path, os.curdir):
                self._refuse("change the working directory", "use absolute paths")

    def check_variable(self, name: str, value: str, caller: FrameType) -> None:
        """Raise unless the value is a constant, or the one that the variable had before."""
        current = os.environ.get(name)
        if value == _originals.setdefault(name, current):
            return
        if not self._may_be_constant(value, caller):
            self._refuse_variable(name)
        elif name in _constants and current == _constants[name] != value:
            # Another step has set a different value, and may still need it.
            self._refuse_variable(name)
        else:
            _constants[name] = value

    def check_removal(self, name: str, caller: FrameType) -> None:
        """Raise if the step's own code clears the environment. Other removals mostly clean up after work is done."""
        _originals.setdefault(name, os.environ.get(name))
        clears = any(frame.f_code.co_name == "clear" for frame in _list_mapping_frames(caller))
        if clears and self._is_own(caller):
            self._refuse("clear the environment variables", "pass `env` to the program that needs them")

    def check_stream(self, name: str, caller: FrameType) -> None:
        """Raise if the step's own code redirects the stream. Libraries only do that to silence themselves."""
        if self._is_own(caller):
            self._refuse(f"redirect {name}", "pass a file to the code that prints")

    def _may_be_constant(self, value: str, caller: FrameType) -> bool:
        if not self._is_own(caller):
            return True
        mapping = _list_mapping_frames(caller)
        setter = mapping[-1].f_back if mapping else caller
        return setter is not None and value in setter.f_code.co_consts

    def _is_own(self, caller: FrameType) -> bool:
        """Return whether the user's code makes the call, directly or through the standard library."""
        own = OwnCode(self._function)
        for frame, _ in traceback.walk_stack(caller):
            if own.has(frame):
                return True
            if name_module(frame).partition(".")[0] not in sys.stdlib_module_names:
                return False
        return False

    def _refuse_variable(self, name: str) -> None:
        self._refuse(f"set the environment variable {name}", "set it when your module is imported, if it never changes")

    def _refuse(self, change: str, alternative: str) -> None:
        error = misuse(
            f"step '{self._step}' tried to {change}, which would also affect the jobs that run beside it: "
            f"give it `process=True`, or {alternative}"
        )
        self._refusal = self._refusal or error
        raise error


class RestoringGuard(ProcessGuard):
    """Allows the changes of an attempt that has a process to itself, and takes them back before the next attempt."""

    def __init__(self, step: str, function: Callable[..., Any]) -> None:
        super().__init__(step, function)
        self._directory: str | None = None
        self._variables: dict[str, str | None] = {}

    def restore(self) -> None:
        """Take the changes back. Call this outside the step."""
        for name, value in self._variables.items():
            if value is None:
                os.environ.pop(name, None)
            else:
                os.environ[name] = value
        if self._directory is not None:
            with contextlib.suppress(OSError):  # a deploy has removed it, which must not fail the finished step
                os.chdir(self._directory)

    def check_directory(self, path: Any) -> None:
        with contextlib.suppress(OSError):
            self._directory = self._directory or os.getcwd()

    def check_removal(self, name: str, caller: FrameType) -> None:
        current = os.environ.get(name)
        if _originals.setdefault(name, current) == current:  # otherwise the step only cleans up
            self._refuse_variable(name)

    def check_stream(self, name: str, caller: FrameType) -> None:
        """Do nothing, because the `with` block restores the stream."""

    def _refuse_variable(self, name: str) -> None:
        self._variables.setdefault(name, os.environ.get(name))


def _list_mapping_frames(caller: FrameType) -> list[FrameType]:
    frames = []
    for frame, _ in traceback.walk_stack(caller):
        if name_module(frame) not in _MAPPINGS:
            break
        frames.append(frame)
    return frames


def _locate_guard() -> ProcessGuard | None:
    """Return the guard of the running attempt, or None if the caller may change the process."""
    step = RUNNING_STEP.get()
    guard: ProcessGuard | None = None if step is None else step._process_guard
    if guard is None or guard._pid != os.getpid():  # a fork has its own state
        return None
    for frame, _ in traceback.walk_stack(sys._getframe()):
        if name_module(frame) == "loom.worker.step_calls.functions":  # an import may also have started the worker
            break
        if name_module(frame) in _IMPORTS:
            # A module sets the process up once, even if only a step imports it.
            return None
    return guard


@functools.cache  # once in each process
def guard_process_state() -> None:
    """Let the calls that change the process ask the running attempt's guard first."""
    for name in ("chdir", "fchdir"):
        _wrap_in_os(name, lambda guard, _, *args, **kwargs: guard.check_directory(*args, *kwargs.values()))
    _wrap_in_os("putenv", lambda guard, caller, *pair: guard.check_variable(*map(os.fsdecode, pair), caller))
    _wrap_in_os("unsetenv", lambda guard, caller, name: guard.check_removal(os.fsdecode(name), caller))
    _wrap_in_os("_clearenv", _check_clearing)  # from Python 3.15 on, `os.environ.clear()` doesn't call `unsetenv`
    for redirect in (contextlib.redirect_stdout, contextlib.redirect_stderr):
        enter = _wrap(redirect.__enter__, lambda guard, caller, manager: guard.check_stream(manager._stream, caller))
        setattr(redirect, "__enter__", enter)  # noqa: B010 - type checkers refuse the assignment


def _check_clearing(guard: ProcessGuard, caller: FrameType) -> None:
    for name in os.environ:
        guard.check_removal(name, caller)


def _wrap_in_os(name: str, check: Callable[..., None]) -> None:
    original = getattr(os, name, None)
    if original is None:  # Windows has no fchdir, and older Pythons have no _clearenv
        return
    guarded = _wrap(original, check)
    guarded.__module__ = "os"  # where pickle finds it
    for module in list(sys.modules.values()):
        # This also reaches the modules that have run `from os import chdir`. It must not load a lazy module.
        variables = object.__getattribute__(module, "__dict__") if issubclass(type(module), type(os)) else {}
        if variables.get(name) is original and variables.get("__name__") != original.__module__:
            variables[name] = guarded
    if original in os.supports_fd:
        os.supports_fd.add(guarded)


def _wrap(original: Callable[..., Any], check: Callable[..., None]) -> Callable[..., Any]:
    @functools.wraps(original)
    def guarded(*args: Any, **kwargs: Any) -> Any:
        if guard := _locate_guard():
            check(guard, sys._getframe(1), *args, **kwargs)
        return original(*args, **kwargs)

    return guarded
