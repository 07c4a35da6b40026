"""The programs of a scene. Wine refuses files as standard streams, so their output goes to a pipe or a terminal."""

from __future__ import annotations

import os
import pty
import re
import subprocess
import threading
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Self

from tests.fixtures.waiting import block_until

PATIENCE_S = 120
_ESCAPES = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]")


@dataclass(frozen=True, slots=True)
class Shell:
    """A working folder and an environment."""

    folder: Path
    environ: Mapping[str, str]

    def export(self, **variables: str) -> Shell:
        """Return a shell that also has these variables."""
        return replace(self, environ={**self.environ, **variables})

    def run(self, *words: str | Path, code: int = 0) -> str:
        """Return the output of a program, which must end with this exit code."""
        with Program(self, *words) as program:
            assert program.finish() == code, program.text
        return program.text


class Program:
    """A running program, which is killed at the end of its block."""

    def __init__(self, shell: Shell, *words: str | Path, has_terminal: bool = False) -> None:
        self._output = b""
        self._ours, theirs = pty.openpty() if has_terminal else os.pipe()
        self._process = subprocess.Popen(
            ["setsid", "--ctty", "--wait", *words] if has_terminal else words,
            cwd=shell.folder,
            env=shell.environ,
            stdin=theirs if has_terminal else subprocess.PIPE,
            stdout=theirs,
            stderr=theirs,
        )
        os.close(theirs)
        self._reader = threading.Thread(target=self._read, daemon=True)
        self._reader.start()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        with self._process:
            self._process.kill()
        if error is not None:
            error.add_note(f"the output of {self._process.args!r} ended with:\n{self.text[-3000:]}")

    @property
    def text(self) -> str:
        """The output so far, without the terminal's escapes."""
        return _ESCAPES.sub(" ", self._output.decode(errors="replace"))

    def _read(self) -> None:
        with suppress(OSError):  # a terminal ends in this way
            while data := os.read(self._ours, 1 << 16):
                self._output += data

    def expect(self, text: str, times: int = 1) -> None:
        """Wait until the program has printed the text so many times."""
        block_until(lambda: self.text.count(text) >= times or not self._reader.is_alive(), within_s=PATIENCE_S)
        assert self.text.count(text) >= times

    def press_ctrl_c(self) -> None:
        """Type Ctrl-C in the program's terminal."""
        os.write(self._ours, b"\x03")

    def finish(self, within_s: float = PATIENCE_S) -> int:
        """Wait for the end of the program, and return its exit code."""
        code = self._process.wait(within_s)
        self._reader.join(1)  # a descendant may still have the pipe
        return code
