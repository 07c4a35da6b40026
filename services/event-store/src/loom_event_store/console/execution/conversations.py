"""The conversation of an execution's agents, with those in its children."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from htpy import Element, Node, a, details, div, h2, header, li, ol, p, section, span, strong, summary

from loom.client.conversations import read_descendants
from loom.kernel import calls as c
from loom.kernel.explain.conversations.entries import Call, Content, Turn
from loom.kernel.explain.conversations.lines import NO_PROMPTS, Line, Tree, lacks_prompts, list_lines
from loom.kernel.explain.conversations.totals import Totals, format_cost, format_tokens, list_gaps
from loom.kernel.explain.timeline.rows import Row, index_rows
from loom.kernel.model.approvals import Approval
from loom.kernel.model.heads import Head
from loom_event_store.console.approvals import may_decide, show_answers
from loom_event_store.console.execution.bars import TONES, address_of_row
from loom_event_store.console.execution.choices import Choices, format_path, read_child
from loom_event_store.console.execution.frame import CONVERSATION, read_number, show_views
from loom_event_store.console.execution.values import outline_value, show_text
from loom_event_store.console.folded_logs import Reading
from loom_event_store.console.links import EXECUTIONS
from loom_event_store.console.visit import Visit
from loom_servicekit.pages.icons import show_icon
from loom_servicekit.pages.parts import show_empty, show_facts, show_pager, show_status, tone_of

LINES_MAX = 80  # on a page
FOLDED_CHARS = 1_200  # a longer prompt is folded, like all instructions
VALUE_CHARS = 2_000  # of the result of a tool whose panel has the rest


async def read_conversation(visit: Visit, reading: Reading, choices: Choices) -> Element:
    """Return the card with the lines from `from` on. Without that, it has the last ones and follows the agent."""

    async def read_tree(row: Row) -> Tree:
        return _make_tree(await read_child(visit, row))

    tree = _make_tree(reading)
    await read_descendants(visit.store, tree, read_tree)
    lines, totals = list_lines(tree)
    last_page = max(0, len(lines) - LINES_MAX)
    first = min(last_page, read_number(visit.query.get("from"), last_page + 1) - 1)
    shown = lines[first : first + LINES_MAX]
    pager = _show_pager(first, len(lines), choices)
    view = _View(visit, choices, await _read_approvals(visit, shown), visit.kept.get("values", {}))
    visit.kept["values"] = view.values
    remarks = " ".join([*list_gaps(totals), *([NO_PROMPTS] if lacks_prompts(lines) else [])])
    return section(".card", id="conversation")[
        header[
            h2(".unseen")[CONVERSATION],
            show_views(reading.head, CONVERSATION, has_agents=True),
            _show_totals(totals, reading.head),
        ],
        remarks and p(".gaps")[remarks],
        pager,
        view.show_thread(deque(shown), 0) if shown else show_empty("No agent has called a model", icon="waiting"),
        pager,
    ]


def _make_tree(reading: Reading) -> Tree:
    conversation = reading.log.conversation
    rows = index_rows(reading.rows)
    return Tree(head=reading.head, now=reading.until, conversation=conversation, rows=rows)


async def _read_approvals(visit: Visit, lines: Sequence[Line]) -> dict[tuple[str, str], Approval]:
    asking = (line for line in lines if line.row and line.row.kind == "approval" and line.state == "waiting")
    return {
        (id, approval.key): approval
        for id in {line.tree.head.execution_id for line in asking}
        for approval in (await visit.store.ask(c.ListApprovals(namespace=visit.namespace, execution_id=id))).items
    }


def _show_totals(totals: Totals, head: Head) -> Element:
    root, is_child, _ = head.execution_id.partition("~c")
    whole = a(href=f"{EXECUTIONS}/{head.namespace}/{root}?view=conversation")[root] if is_child else None
    facts = {"Model calls": f"{totals.calls:,}", "Tokens": format_tokens(totals), "Cost": format_cost(totals)}
    return show_facts({"Part of": whole, **facts})


def _show_pager(first: int, count: int, choices: Choices) -> Node:
    if count <= LINES_MAX:
        return None
    starts = {}
    if first:
        starts["First"] = "1"
        starts["Earlier"] = str(max(0, first - LINES_MAX) + 1)
    if first + LINES_MAX < count:
        starts["Later"] = str(first + LINES_MAX + 1)
        starts["Latest"] = ""  # without a number, the page follows the agent
    links = {text: choices.change(**{"from": start}) for text, start in starts.items()}
    return show_pager(links, f"Entries {first + 1:,} to {first + LINES_MAX:,} of {count:,}")


class _Value(NamedTuple):
    """Rendered HTML. The `str` of an element is marked as such, so it isn't escaped again."""

    outline: str
    whole: str


@dataclass(frozen=True, slots=True)
class _View:
    visit: Visit
    choices: Choices
    approvals: Mapping[tuple[str, str], Approval]  # the open ones, by execution and key
    earlier: Mapping[Content, _Value]  # of the last update; laying them out again would slow down a streaming answer
    values: dict[Content, _Value] = field(default_factory=dict)

    def show_thread(self, lines: deque[Line], depth: int) -> Element:
        """Take the first lines of this depth or more. A page may begin inside a tool call."""
        items: list[Node] = []
        while lines and lines[0].depth >= depth:
            line = lines.popleft() if lines[0].depth == depth else None
            inside = self.show_thread(lines, depth + 1) if lines and lines[0].depth > depth else None
            items += self._show_line(line, inside) if line else [li(".act")[inside]]
        return ol(".talk")[items]

    def _show_line(self, line: Line, inside: Node) -> Iterator[Element]:
        entry = line.entry
        id = f"line-{format_path((*line.tree.path, line.entry.seq))}"
        if inside and line.totals.calls:
            inside = details(".inside", open=True)[summary[f"Model calls: {line.totals.calls:,}"], inside]
        if isinstance(entry, Turn):
            for position, (role, content) in enumerate(entry.prompt or ()):
                yield li(".said", id=f"{id}-prompt-{position}")[self._show_prompt(role, content, line)]
            yield li(".turn", id=id)[self._show_turn(entry, line), inside]
        elif isinstance(entry, Call):
            id = f"call-{format_path((*line.tree.path, *entry.position))}" if entry.position else ""
            yield li(".act", id=id or None)[self._show_call(entry, line), _show_error(line), inside]
        elif line.row is not None:
            yield li(".act", id=id)[self._show_row(line.row, line), _show_error(line), inside]

    def _show_prompt(self, role: str, content: Content, line: Line) -> Node:
        """A sub-agent's prompt usually repeats the arguments of its tool call, and isn't from a person."""
        name = {"system": "instructions", "user": "prompt" if line.depth else "user"}.get(role, role)
        text = self._show_text(content, line)
        if role == "system" or line.depth or len(content.text) > FOLDED_CHARS:
            return _fold(name, content, text)
        return [span(".avatar")[show_icon("person")], div(".bubble")[p(".role")[name], text]]

    def _show_turn(self, turn: Turn, line: Line) -> Node:
        return [
            span(".avatar")[show_icon("model")],
            div(".heading")[self._link(line, turn.agent), span(".quiet")[turn.model], _show_facts(line)],
            _show_error(line),
            turn.reasoning is not None and _fold("reasoning", turn.reasoning, self._show_text(turn.reasoning, line)),
            div(class_=["answer", {"writing": line.state == "running"}])[
                self._show_text(turn.answer or line.streamed, line)
            ],
        ]

    def _show_call(self, call: Call, line: Line) -> Element:
        title = ["Handoff to ", strong[call.handoff]] if call.handoff else strong[call.name or "tool"]
        arguments = self._lay_out(call.arguments, line)
        result = self._lay_out(call.result.cut(VALUE_CHARS) if call.result and line.row else call.result, line)
        icon = show_icon("handoff" if call.handoff else "tool")
        returned = None
        if result and not call.handoff:
            returned = span(".returned")[span(".unseen")["returned "], result.outline]
        return details(class_=f"box tone-{_choose_tone(line)}")[
            summary[span(".heading")[icon, span[title], arguments and arguments.outline, _show_facts(line)], returned],
            arguments and [p(".role")["Arguments"], arguments.whole],
            result and [p(".role")["Result"], result.whole],
            p[self._link(line, "Open the step")] if line.row else p(".quiet")["No step is recorded for this call."],
        ]

    def _lay_out(self, content: Content | None, line: Line) -> _Value | None:
        if content is None:
            return None
        self.values[content] = self.earlier.get(content) or _Value(
            str(outline_value(content)), str(show_text(content, line.tree.head))
        )
        return self.values[content]

    def _show_row(self, row: Row, line: Line) -> Element:
        approval = self.approvals.get((line.tree.head.execution_id, row.name)) if row.kind == "approval" else None
        tone = "wanted" if approval else _choose_tone(line)
        return div(class_=["box", f"tone-{tone}", {"asking": bool(approval)}])[
            div(".heading")[
                show_icon({"approval": "Approvals", "child": "Workflows"}.get(row.kind, tone)),
                span(".quiet")[row.kind],
                self._link(line, row.title),
                line.text and outline_value(Content(line.text, "json" if line.text.startswith("{") else "text")),
                _show_facts(line),
            ],
            approval is not None and may_decide(self.visit.request, approval) and show_answers(self.visit, approval),
        ]

    def _show_text(self, content: Content | None, line: Line) -> Node:
        is_cut = content is not None and content.is_cut
        return [show_text(content, line.tree.head), is_cut and p[self._link(line, "Read the rest")]]

    def _link(self, line: Line, text: str) -> Node:
        address = line.row and address_of_row(line.row, line.tree.head)
        return self.choices.link_to_panel((*line.tree.path, line.entry.seq), address)[text] if address else text


def _show_facts(line: Line) -> Node:
    return [
        line.state not in ("", "completed") and show_status(line.state, _choose_tone(line)),
        span(".usage")[line.facts],
    ]


def _show_error(line: Line) -> Node:
    return line.error and p(class_=f"mishap tone-{'bad' if line.state == 'failed' else 'wanted'}")[line.error]


def _choose_tone(line: Line) -> str:
    return TONES.get(line.state) or tone_of(line.state)


def _fold(name: str, content: Content, text: Node) -> Element:
    return details(".aside")[summary[span(".role")[name], outline_value(content)], text]
