"""The user's own code, as opposed to Loom, Python and installed libraries."""

from __future__ import annotations

import inspect
import linecache
import re
from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from functools import lru_cache
from pathlib import Path
from types import CodeType, FrameType
from typing import Any

from loom.kernel.text.tracebacks import Frame, is_of_library

Line = tuple[CodeType, int]
"""The arguments of `make_location`. Keeping them is cheap, and few of them are ever shown."""

_OF_LOOM = {
    *("loom", "loom_cli", "loom_embedded", "loom_servicekit"),
    *("loom_event_store", "loom_supervisor", "loom_timers", "loom_retention"),
}
"""Loom's packages, which look like the user's files if they run from a clone."""


class OwnCode:
    """The package of a workflow function, even if that is installed, and all files that aren't installed."""

    def __init__(self, function: Callable[..., Any]) -> None:
        self.code: CodeType | None = getattr(inspect.unwrap(function), "__code__", None)
        self.package = str(getattr(function, "__module__", "")).partition(".")[0]

    def has(self, frame: FrameType) -> bool:
        """Return whether the frame runs the user's code. Generated code, as of a dataclass, belongs to its module."""
        return self.has_module(frame.f_globals)

    def has_module(self, variables: Mapping[str, Any]) -> bool:
        """Return whether the module with these global variables is the user's."""
        return is_of_packages(variables, (self.package,))

    def locate(self, frames: Iterable[FrameType]) -> Frame | None:
        """Return the user's line in the first of these frames that has one, or None."""
        locations = [make_location(frame.f_code, frame.f_lineno) for frame in frames if self.has(frame)]
        return min(locations, key=lambda location: location.file.startswith("<"), default=None)

    def locate_wait(self, coroutine: Any) -> Frame | None:
        """Return the user's line at which a coroutine waits, or None."""
        return self.locate(reversed(list(walk_awaits(coroutine))))

    def locate_definition(self) -> Frame | None:
        """Return the first line of the workflow function, or None if the function is Loom's."""
        return make_location(self.code, self.code.co_firstlineno) if self.code and self.package != "loom" else None


def is_of_loom(frame: FrameType) -> bool:
    """Return whether the frame runs Loom's own code."""
    return name_module(frame).partition(".")[0] in _OF_LOOM


def is_of_packages(variables: Mapping[str, Any], packages: Container[str]) -> bool:
    """Return whether the module with these global variables is in one of the packages, or isn't installed."""
    package, file = str(variables.get("__name__", "")).partition(".")[0], variables.get("__file__")
    return package not in _OF_LOOM and (
        package in packages or (isinstance(file, str) and not _is_installed(file, package))
    )


@lru_cache(maxsize=4096)
def _is_installed(file: str, package: str) -> bool:
    """Return whether the file belongs to an installed library.

    `pip install --target` puts libraries beside the user's code, where only their RECORD files identify them.
    """
    if is_of_library(file):
        return True
    # A folder further up may have the package's name, too, as in /srv/agents/agents.
    tops = (each for each in (*Path(file).parents, Path(file)) if each.stem == package)
    return any(top.name in _list_installed(top.parent) for top in tops)


@lru_cache(maxsize=64)
def _list_installed(folder: Path) -> set[str]:
    try:
        records = [each.read_text("utf-8", "replace") for each in folder.glob("*.dist-info/RECORD")]
    except OSError:
        return set()
    return {name for record in records for name in re.findall(r"^[^/,]+", record, re.MULTILINE)}


def make_location(code: CodeType, line: int) -> Frame:
    """Return a line of this code, with its source."""
    return Frame(code.co_filename, str(line), code.co_name, linecache.getline(code.co_filename, line).strip())


def locate_line(frame: FrameType | None) -> Line | None:
    """Return the line that has called Loom or asyncio, or None if the running task or callback is all theirs."""
    while frame is not None:
        module = frame.f_globals.get("__name__", "")
        if module == "asyncio.events":
            break
        if not module.startswith(("loom.", "asyncio.")):
            return frame.f_code, frame.f_lineno
        frame = frame.f_back
    return None


def name_module(frame: FrameType) -> str:
    """Return the name of the frame's module, or an empty string."""
    return str(frame.f_globals.get("__name__", ""))


def walk_callers(frame: FrameType | None) -> Iterator[FrameType]:
    """Yield the frame and its callers, within the running task or callback."""
    while frame is not None and name_module(frame) != "asyncio.events":
        yield frame
        frame = frame.f_back


def walk_awaits(coroutine: Any) -> Iterator[FrameType]:
    """Yield the frames of a waiting coroutine, the outermost first."""
    while (frame := getattr(coroutine, "cr_frame", None)) is not None:
        yield frame
        coroutine = coroutine.cr_await
