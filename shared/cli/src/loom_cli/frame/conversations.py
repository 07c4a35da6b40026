"""The conversation of an execution's agents as text."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from loom.kernel.explain.conversations.entries import Call, Content, Turn
from loom.kernel.explain.conversations.lines import NO_PROMPTS, Line, lacks_prompts
from loom.kernel.explain.conversations.totals import Totals, format_cost, format_tokens, list_gaps
from loom_cli.frame.output import Block, FieldsBlock, TextBlock, visible

LINES_SHOWN = 60  # the last model calls, tool calls and approvals
VALUE_CHARS = 300  # of a tool's arguments or result
INDENT = "    "


def format_conversation(lines: Sequence[Line], totals: Totals, *, is_whole: bool) -> list[Block]:
    """Return the totals, and below them the end of the conversation or the whole of it."""
    shown = lines if is_whole else lines[-LINES_SHOWN:]
    remarks = [*list_gaps(totals), *([NO_PROMPTS] if lacks_prompts(lines) else [])]
    if hidden := len(lines) - len(shown):
        remarks.append(f"{hidden:,} earlier entries aren't shown. To see them, pass --all.")
    fields = ("model calls", f"{totals.calls:,}"), ("tokens", format_tokens(totals)), ("cost", format_cost(totals))
    chars_max = None if is_whole else VALUE_CHARS
    texts = (visible(INDENT * line.depth + text).rstrip() for line in shown for text in _format(line, chars_max))
    return [FieldsBlock((*fields, *(("note", remark) for remark in remarks))), TextBlock("\n".join(("", *texts)))]


def _format(line: Line, chars_max: int | None) -> Iterator[str]:
    entry, row = line.entry, line.row
    if isinstance(entry, Turn):
        for role, content in entry.prompt or ():
            yield from (role, *_quote("|", content))
        yield _format_title(entry.agent, line, entry.model)
        yield from (*_quote("thinks", entry.reasoning, chars_max), *_quote("|", entry.answer or line.streamed))
    elif isinstance(entry, Call):
        yield _format_title(f"handoff to {entry.handoff}" if entry.handoff else f"tool {entry.name}".strip(), line)
        yield from (*_quote(">", entry.arguments, chars_max), *_quote("<", entry.result, chars_max))
    elif row is not None:
        yield _format_title(f"{row.kind} {row.title}", line)
        yield from _quote("|", Content(line.text))
    yield from _quote("!", Content(line.error))


def _format_title(title: str, line: Line, model: str = "") -> str:
    state = "" if line.state == "completed" else line.state
    facts = " · ".join(filter(None, (model, state, line.facts)))
    return f"{title} ({facts})" if facts else title


def _quote(mark: str, content: Content | None, chars_max: int | None = None) -> list[str]:
    """Mark each line, so that no text of a model can pass for a tool call or an approval."""
    if content is None or not content.text:
        return []
    content = content.cut(chars_max)
    text = content.text + ("… (--all shows the rest)" if content.is_cut else "")
    return [f"  {mark} {each}" for each in text.replace("\r\n", "\n").expandtabs(4).split("\n")]
