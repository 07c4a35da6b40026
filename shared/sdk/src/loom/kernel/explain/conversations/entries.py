"""The entries of a conversation. The fold changes them as further events arrive."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Any, Literal

from loom.kernel.explain.conversations.totals import NOTHING, Totals
from loom.kernel.model import coded_values
from loom.kernel.model.raw_json import RawJson


@dataclass(frozen=True, slots=True)
class Content:
    """The beginning of a text or of a value's JSON."""

    text: str
    form: Literal["text", "json", "coded"] = "text"
    is_cut: bool = False

    def cut(self, chars_max: int | None) -> Content:
        """Return at most this much of it."""
        return (
            self
            if chars_max is None or len(self.text) <= chars_max
            else Content(self.text[:chars_max], self.form, True)
        )


CODED = Content("(coded)", "coded")


@dataclass(slots=True, kw_only=True, eq=False)
class Entry:
    """A step, child, approval or emitted event, about which its row in the timeline says the rest."""

    seq: int = 0  # of its row; 0 for a tool call that isn't a step
    usage: Totals = NOTHING
    error: str = ""  # of the last attempt that has failed


@dataclass(slots=True, kw_only=True, eq=False)
class Turn(Entry):
    """A call of a model."""

    agent: str
    model: str
    run: str
    branch: str
    prompt: list[tuple[str, Content]] | None = None  # with their roles; None if it isn't recorded
    answer: Content | None = None
    reasoning: Content | None = None
    calls: list[Call] = field(default_factory=list)
    hides_calls: bool = False  # the answer is coded or missing, so only their steps show them

    def add_call(self, call: Call) -> None:
        call.position = self.seq, len(self.calls)
        self.calls.append(call)


@dataclass(slots=True, eq=False)
class Thread:
    """The entries at the top of a conversation, or inside one tool call."""

    entries: list[Entry] = field(default_factory=list)
    latest: dict[str, Turn] = field(default_factory=dict)  # by run or task: the turns whose tools may still be called
    strays: dict[str, Call] = field(default_factory=dict)  # by id: the calls for which no recorded turn has asked


@dataclass(slots=True, kw_only=True, eq=False)
class Call(Entry):
    """A call of a tool, or a handoff to another agent."""

    id: str
    position: tuple[int, ...] = ()  # the sequence of its turn, and its index there; unlike `seq` it never changes
    name: str = ""
    arguments: Content | None = None
    result: Content | None = None
    is_error: bool = False  # the model has got the result as an error
    handoff: str = ""
    inside: Thread = field(default_factory=Thread)


def read_content(form: Any, chars_max: int | None) -> Content | None:
    """Return the content for parsed JSON, or None if it is empty."""
    if form is None or form == "":
        return None
    if is_coded(form):
        return CODED
    return (Content(form) if isinstance(form, str) else Content(RawJson.of(form), "json")).cut(chars_max)


def join_reports(values: Sequence[Any], chars_max: int) -> Content | None:
    """Return the end of the text that a model has written so far."""
    if any(map(is_coded, values)):
        return CODED
    text = "".join(value for value in values if isinstance(value, str))
    return read_content(text if len(text) <= chars_max else "…" + text[-chars_max:], None)


def is_coded(form: Any) -> bool:
    """Return whether parsed JSON stands for a value that went through a codec."""
    return isinstance(form, dict) and form.keys() == {coded_values.MEMBER}
