"""Finds the user's code in the text of a traceback, and the lines in which two tracebacks differ."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import lru_cache
from typing import NamedTuple

from loom.kernel.model.payloads import TracebackRepeat

ORIGINALS_KEPT = 4  # for each step, whose attempts may alternate between some errors

HEADER = "Traceback (most recent call last):\n"
UNLISTED = "not retried, because `retryable` doesn't list this error"
"""The last line of a traceback whose step had attempts left. Stored logs have this text, so it must not change."""

_FRAME = re.compile(r'^  File "([^"\n]+)", line (\d+), in (\S+)(?:\n    (\S.*))?$', re.MULTILINE)
_IN_LOOM = re.compile(r"(.*/loom/)(?:(?:worker|client|kernel)/|agents/(?:pydantic_ai|openai)\w*\.py$)")
"""Files that show in which folder Loom is. A folder of the user's may have the same name."""

_NOT_OWN = re.compile(r"^<frozen |/pydantic/|-packages/loom/|/(python3\.\d+t?|Lib)/(?!\w+-packages)|\.(pyx|pxi|pxd)$")
"""Frames of Cython, as in asyncpg, have a relative path, which doesn't show that they are installed."""

_INSTALLED = re.compile(r"/(site|dist)-packages/")

_WHOLE_FRAME = re.compile(r'^((?: +\| )?)  File "([^"\n]+)", line \d+, in .*\n(?:\1    .*\n)*', re.MULTILINE)
"""A frame with its source and its carets. In an exception group, each line has a margin."""

_OF_TASKS = re.compile(r"/(python3\.\d+t?|Lib)/(asyncio/|concurrent/futures/|contextlib\.py|threading\.py)")


class Frame(NamedTuple):
    """A frame of a traceback. `source` is its line of code, or empty."""

    file: str
    line: str
    function: str
    source: str

    def format(self) -> str:
        """Return the frame as a traceback has it."""
        source = f"    {self.source}\n" if self.source else ""
        return f'  File "{self.file}", line {self.line}, in {self.function}\n{source}'

    def describe(self, *, with_source: bool = True) -> str:
        """Return the frame in one line, as the reason of a block has it."""
        return f"{self.file}:{self.line} in {self.function}" + (
            f" `{self.source}`" if self.source and with_source else ""
        )


@lru_cache(maxsize=4096)
def is_of_library(file: str) -> bool:
    """Return whether a file belongs to Python or to an installed package."""
    file = file.replace("\\", "/")
    return bool(_NOT_OWN.search(file) or _INSTALLED.search(file))


def locate_frame(traceback: str) -> Frame | None:
    """Return the innermost frame of the user's own code. If that is installed as a package, the outermost.

    A package that Loom's adapters call isn't the user's: it is the agent's framework.
    """
    frames = list_frames(traceback)
    folders = tuple({found[1] for frame in frames if (found := _IN_LOOM.match(frame.file))})
    own, installed, is_in_agent = None, None, False
    for frame in frames:
        if frame.file.startswith(folders) or _NOT_OWN.search(frame.file):
            is_in_agent = is_in_agent or "/loom/agents/" in frame.file
        elif (frame.file, frame.function) == ("<string>", "__init__"):  # of a dataclass
            continue
        elif not _INSTALLED.search(frame.file):
            own = frame
        elif installed is None and not is_in_agent:
            installed = frame
    return own or installed


def list_frames(traceback: str) -> list[Frame]:
    """Return the frames, the outermost first."""
    return [Frame(file.replace("\\", "/"), *rest) for file, *rest in _FRAME.findall(traceback)]


def drop_loom_frames(traceback: str) -> str:
    """Return the traceback without the frames of Loom, and of the tasks and threads in which it runs users' code."""
    files = [found[2].replace("\\", "/") for found in _WHOLE_FRAME.finditer(traceback)]
    folders = tuple({found[1] for file in files if (found := _IN_LOOM.match(file))})

    def keep_frame(found: re.Match[str]) -> str:
        file = found[2].replace("\\", "/")
        is_of_loom = file.startswith(folders) or "-packages/loom/" in file
        return "" if is_of_loom or _OF_TASKS.search(file) else found[0]

    return _WHOLE_FRAME.sub(keep_frame, traceback)


def cut_causes(traceback: str) -> str:
    """Return the part about the last exception, without the exceptions that led to it."""
    return traceback.rpartition(HEADER)[2]


class Original(NamedTuple):
    """A traceback that a STEP_RETRIED has in full."""

    seq: int
    attempt: int
    text: str


def describe_repeat(traceback: str, originals: Iterable[Original]) -> TracebackRepeat | None:
    """Return how to build the traceback from one of the originals, or None if that wouldn't save half of it."""
    lines = traceback.split("\n")
    for original in originals:
        old_lines = original.text.split("\n")
        if len(old_lines) != len(lines):
            continue
        # Messages often have the address of an object, or the id of a request.
        changed = {str(number): line for number, line in enumerate(lines) if line != old_lines[number]}
        if sum(map(len, changed.values())) < len(traceback) / 2:
            return TracebackRepeat(event=original.seq, attempt=original.attempt, lines=changed)
    return None


def rebuild_traceback(original: str, repeat: TracebackRepeat) -> str:
    """Return exactly the traceback that `describe_repeat` got."""
    return "\n".join(repeat["lines"].get(str(number), line) for number, line in enumerate(original.split("\n")))


def mark_unlisted(traceback: str) -> str:
    """Return the traceback with UNLISTED as its last line."""
    return f"{traceback}{UNLISTED}\n"


def is_unlisted(traceback: str) -> bool:
    """Return whether `mark_unlisted` has made this traceback."""
    return traceback.endswith(mark_unlisted(""))
