"""Printing: results go to stdout, as text or as JSON, and everything else goes to stderr."""

from __future__ import annotations

import asyncio
import re
import shutil
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from io import TextIOWrapper
from typing import TYPE_CHECKING, Any, TextIO

from loom.errors import LoomError
from loom.kernel.model.raw_json import RawJson, encode
from loom.kernel.model.tallies import Tally
from loom.kernel.text.commands import Commands
from loom.kernel.text.tallies import format_tally
from loom.worker.step_calls.output import require_stdout
from loom_cli.frame.advice import advise, exit_of_error
from loom_cli.writing import writing_output

if TYPE_CHECKING:
    from rich.console import Console, RenderableType

BAR_CHARS = 30
PROGRESS_EVERY_S = 3  # between two lines in a file; with a slow call after it, a line still comes within five seconds

_STYLES = {
    "completed": "green",
    "running": "cyan",
    "runnable": "cyan",
    "parked": "blue",
    "pending": "blue",
    "blocked": "bold yellow",
    "cancelled": "magenta",
    "failed": "bold red",
    "deleted": "dim",
    "refused": "bold red",
}

_CONTROLS = re.compile("[\x7f-\x9f\u2028-\u202e\u2066-\u2069]")
"""Characters that JSON allows in a string, but that move a terminal's cursor or reorder its text."""


class Output:
    """The output of a command. `json`: one JSON document on stdout, and errors as JSON on stderr.

    If the stream is not a terminal, lines are plain: no colour, no frames, nothing cut. `commands` writes the commands
    that are suggested.
    """

    def __init__(
        self,
        *,
        json: bool = False,
        stdout: TextIO | None = None,
        stderr: TextIO | None = None,
        commands: Commands | None = None,
    ) -> None:
        self.json = json
        self.commands = commands or Commands()
        self._stdout = stdout or sys.stdout
        self._stderr = stderr or sys.stderr
        self._progress_due_at: float | None = None

    def result(self, document: Any, *blocks: Block) -> None:
        """Print the command's result: `document` with --json or if there are no blocks, else the blocks."""
        if self.json or not blocks:
            self._print(_format_json(document, self._stdout))
            return
        for position, block in enumerate(blocks):
            if position and not isinstance(block, TextBlock):
                self._print("")
            self._show(block)

    def value(self, document: Any, value: str, *, label: str = "") -> None:
        """Print a result of one word, for use in a script. With --json, print `document` instead.

        A terminal also shows the `label`, if there is one.
        """
        if label and self._stdout.isatty():
            value = f"{label}: {value}"
        self.result(document, TextBlock(visible(value)))

    def long_text(self, document: Any, text: str) -> None:
        """Print a text of Loom's own, on a terminal through the user's pager. With --json, print `document` instead."""
        if self.json or not self._stdout.isatty() or text.count("\n") < shutil.get_terminal_size().lines - 1:
            self.result(document, TextBlock(text))
            return
        import pydoc

        pydoc.pager(text)

    def lines(self, text: str) -> None:
        """Print JSON lines as they are, in UTF-8. On a terminal, control characters get JSON's escapes."""
        if isinstance(self._stdout, TextIOWrapper):
            self._stdout.reconfigure(encoding="utf-8")
        for line in text.split("\n")[:-1]:
            self._print(_format_json(RawJson(line), self._stdout))

    def say(self, text: str) -> None:
        """Print a message on stderr."""
        print(visible(text), file=self._stderr, flush=True)

    def warn(self, text: str) -> None:
        """Print a warning on stderr."""
        self.say(f"loom: warning: {text}")

    def hint(self, command: str, why: str = "") -> None:
        """Suggest the next command. Prints nothing with --json."""
        if not self.json:
            self.say(f"next: {command}" + (f"   # {why}" if why else ""))

    def problem(self, error: LoomError, url: str | None = None) -> None:
        """Print an error: its code and detail, the ids involved, and what to do."""
        advice = advise(error, url, self.commands)
        if self.json:
            form = {"code": error.code, "detail": error.detail, "exit": int(exit_of_error(error)), "next": advice}
            print(_format_json({**_plain(error.extensions), **form}, self._stderr), file=self._stderr, flush=True)
            return
        self.say(f"loom: {error.code}: {error.detail}")
        for name, value in error.extensions.items():
            self.say(f"  {name}  {value}")
        if advice:
            self.say(f"  next: {advice}")

    @property
    def is_watched(self) -> bool:
        """True if a terminal shows the progress."""
        return self._stderr.isatty() and not self.json

    @contextmanager
    def progress(self, *, lines: bool = True) -> Iterator[Callable[[str], None]]:
        """Yield a function that shows progress while the command waits.

        A terminal has one line that is updated. Elsewhere, if `lines` is set, each new text is printed on a line of its
        own. With --json, nothing is shown.
        """
        is_terminal = self._stderr.isatty()
        if self.json or not (is_terminal or lines):
            yield lambda text: None
            return
        if is_terminal:
            with _console(self._stderr).status("") as status:
                yield lambda text: status.update(_text(text))
            return
        last = ""

        def show(text: str) -> None:
            nonlocal last
            if text != last:
                self.say(text)
            last = text

        yield show

    @contextmanager
    def bulk_progress(self) -> Iterator[Callable[[str], None]]:
        """Yield a function like that of `progress`, which a command may call for each of many executions.

        A file gets a line every few seconds, and none from a short command. That time runs on from one part of a
        command to the next, or several short parts would add up to a long silence.
        """
        with self.progress() as show:
            if self._stderr.isatty():
                yield show
                return
            clock = asyncio.get_running_loop().time
            if self._progress_due_at is None:
                self._progress_due_at = clock() + PROGRESS_EVERY_S

            def show_if_due(text: str) -> None:
                if clock() >= (self._progress_due_at or 0):
                    self._progress_due_at = clock() + PROGRESS_EVERY_S
                    show(text)

            yield show_if_due

    def _show(self, block: Block) -> None:
        if self._stdout.isatty() and not isinstance(block, TextBlock):
            _console(self._stdout).print(_render(block))
            return
        for line in lay_out(block):
            self._print(line)

    def _print(self, line: str) -> None:
        with writing_output(), require_stdout():
            print(line, file=self._stdout, flush=True)


def _format_json(document: Any, stream: TextIO) -> str:
    """Return the document as it was written. On a terminal, control characters get JSON's escapes."""
    text: str = encode(document)
    if stream.isatty():  # a carriage return can only be between values
        text = _CONTROLS.sub(lambda found: f"\\u{ord(found[0]):04x}", text.replace("\r", ""))
    return text


def _plain(fields: dict[str, Any]) -> dict[str, Any]:
    return {name: value if isinstance(value, int | str | bool) else str(value) for name, value in fields.items()}


def _console(stream: TextIO) -> Console:
    from rich.console import Console

    return Console(file=stream, highlight=False, markup=False, emoji=False)


def _text(text: str) -> RenderableType:
    from rich.text import Text

    return Text(visible(text), style=_STYLES.get(text, ""))


def _render(block: FieldsBlock | TableBlock) -> RenderableType:
    from rich import box
    from rich.table import Table

    match block:
        case FieldsBlock(pairs):
            grid = Table.grid(padding=(0, 2))
            grid.add_column(style="dim")
            grid.add_column(overflow="fold")
            for name, value in pairs:
                grid.add_row(_text(name), _text(value))
            return grid
        case TableBlock(columns, rows, title):
            table = Table(box=box.SIMPLE_HEAD, title=title or None, title_justify="left", pad_edge=False)
            for column in columns:
                table.add_column(column, overflow="fold")
            for row in rows:
                table.add_row(*map(_text, row))
            return table


# --- blocks -----------------------------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class FieldsBlock:
    """Names and values, one pair a line."""

    pairs: tuple[tuple[str, str], ...]


@dataclass(frozen=True, slots=True)
class TableBlock:
    """A table. Every row has as many cells as there are columns."""

    columns: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    title: str = ""


@dataclass(frozen=True, slots=True)
class TextBlock:
    """Text right below the previous block. Even on a terminal it gets no line breaks, so a command can be copied."""

    text: str


Block = FieldsBlock | TableBlock | TextBlock


def lay_out(block: Block) -> Iterable[str]:
    """Return the lines of a block for a file or a pipe: columns two spaces apart, no colour, nothing cut or wrapped."""
    match block:
        case TextBlock(text):
            yield text
        case FieldsBlock(pairs):
            yield from _lines(pairs)
        case TableBlock(columns, rows, title):
            if title:
                yield title
            yield from _lines((tuple(name.upper() for name in columns), *rows))


def _lines(rows: Iterable[tuple[str, ...]]) -> Iterable[str]:
    shown = [tuple(map(visible, row)) for row in rows]
    widths = [max(map(len, column)) for column in zip(*shown, strict=True)]
    for row in shown:
        yield "  ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip()


# --- text -------------------------------------------------------------------------------------------------------------


def visible(text: str) -> str:
    """Escape control characters, so that stored text can't control the user's terminal."""
    return "".join(char if char.isprintable() else char.encode("unicode_escape").decode("ascii") for char in text)


def format_items(tally: Tally) -> str:
    """Return a line with the progress of a batch."""
    return f"{draw_bar(tally.done + tally.failed, tally.total)} {format_tally(tally)}"


def draw_bar(done: int, total: int) -> str:
    """Return a bar that is full when all are done."""
    filled = BAR_CHARS * done // total if done < total else BAR_CHARS
    return "█" * filled + "░" * (BAR_CHARS - filled)
