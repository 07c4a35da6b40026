"""The fold of an event log into a conversation. Like that of the timeline, it takes each event once."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress
from itertools import takewhile
from typing import Any

from loom.kernel.explain.conversations.entries import CODED, Call, Content, Entry, Thread, Turn, read_content
from loom.kernel.explain.conversations.totals import NOTHING, UNMEASURED, Totals, read_usages
from loom.kernel.explain.timeline.fold import TEXT_MAX, Form
from loom.kernel.model import payloads
from loom.kernel.model.command_ids import branch_in
from loom.kernel.model.conversations import ANSWER, INPUT, PART, UNDER, USAGE
from loom.kernel.model.events import Event
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.raw_json import UNREADABLE
from loom.kernel.text.events import format_failure, make_line, shorten

CHARS_KEPT = 8_000  # of each text or value
LOG_CHARS_KEPT = 32 << 20  # after that many, further texts are as short as those of the timeline
MESSAGES_KEPT = 20  # the last ones of a prompt
AGENTS_MAX = 1_000  # side by side in one thread; the tool calls of further ones stand alone
DEPTH_MAX = 16  # of tool calls inside each other


class Conversation:
    """The entries of the events so far. With `is_whole`, no text is cut.

    `entries`: by the sequences of their rows. `chars`: the length of the texts that it keeps.
    """

    def __init__(self, *, is_whole: bool = False) -> None:
        self.top = Thread()
        self.entries: dict[int, Entry] = {}
        self.chars = 0
        self._is_whole = is_whole
        self._steps: dict[str, Entry] = {}  # the open ones, by command
        self._starts: dict[str, int] = {}  # the sequences of other open steps, which may still report a usage
        self._tokens: dict[str, int] = {}  # of the owners that make the next attempts at model calls
        self._delayed: set[str] = set()  # the model calls that may wait in a park
        self._children: dict[str, Thread] = {}  # of those that are about to start, by key

    @property
    def has_turns(self) -> bool:
        """Whether a model call is a step of its own. Other steps only show their usage."""
        return any(isinstance(entry, Turn) for entry in self.entries.values())

    def add(self, event: Event) -> None:
        """Apply the next event of the log. Never raises: owners may write any payload."""
        if apply := _APPLY.get(event.kind):
            with suppress(*UNREADABLE):
                apply(self, event, event.payload.parse())

    # Beginnings.

    def _begin(self, event: Event, form: payloads.StepStarted) -> None:
        command = form["command"]
        kind = form[PART].get("kind") if PART in form else None
        if "key" in form.get(UNDER, ()):
            self._children[form[UNDER]["key"]] = self._enter(form)
        elif kind == "model":
            self._steps[command] = self._begin_turn(event, form)
            self._tokens[command] = event.fence
        elif kind == "tool":
            self._steps[command] = self._begin_tool(event, form)
        elif UNDER in form and kind is None:
            self._steps[command] = self._append(self._enter(form), Entry(seq=event.seq))
        elif form["type"] == "step":
            self._starts[command] = event.seq

    def _begin_turn(self, event: Event, form: payloads.StepStarted) -> Entry:
        part = form[PART]
        thread = self._enter(form)
        branch = branch_in(form["command"])
        agent, model, run = (_read_name(part, member) for member in ("agent", "name", "run"))
        turn = Turn(seq=event.seq, usage=Totals(calls=1), agent=agent, model=model, run=run, branch=branch)
        if INPUT in form:
            turn.prompt = self._read_prompt(form[INPUT], thread, branch)
        thread.latest.pop(run or branch, None)
        if len(thread.latest) >= AGENTS_MAX:
            del thread.latest[next(iter(thread.latest))]
        thread.latest[run or branch] = turn
        return self._append(thread, turn)

    def _read_prompt(self, form: Any, thread: Thread, branch: str) -> list[tuple[str, Content]]:
        """Return the messages, without the results of tools, which go to their calls."""
        given = form if isinstance(form, list) else [form]
        messages = [each if _is_message(each) else {"role": "prompt", "content": each} for each in given]
        messages = [each for each in messages if not self._pass_result(each, thread, branch)]
        if not self._is_whole and len(messages) > MESSAGES_KEPT:
            remark = {"role": "prompt", "content": f"[{len(messages) - MESSAGES_KEPT:,} earlier messages not shown]"}
            messages = [remark, *messages[-MESSAGES_KEPT:]]
        return [(_read_name(each, "role"), text) for each in messages if (text := self._keep(each.get("content")))]

    def _pass_result(self, message: Form, thread: Thread, branch: str) -> bool:
        call = _locate_call(thread, _read_name(message, "call_id"), branch) if message["role"] == "tool" else None
        if call is not None and call.result is None:
            self._set_result(call, message)
        return call is not None

    def _begin_tool(self, event: Event, form: payloads.StepStarted) -> Entry:
        """The ids around a tool's step may end with its own. A sub-agent's model may use the same id again."""
        id = _read_name(form[PART], "call_id")
        ids = _list_ids(form)
        branch = branch_in(form["command"])
        thread = self._enter(form)
        if ids[-1:] == [id] and not thread.latest:
            thread = _descend(self.top, ids[:-1], branch)
        call = _locate_call(thread, id, branch) or _add_call(thread, id, branch)
        if call.seq:  # it is called again, as after an approval that it has asked for itself
            earlier = Entry(seq=call.seq, usage=call.usage, error=call.error)
            self._steps |= {command: earlier for command, entry in self._steps.items() if entry is call}
            self._append(call.inside, earlier)
        call.seq = event.seq
        call.name = _read_name(form[PART], "name")
        call.usage = NOTHING
        call.result = None
        call.error = ""
        call.is_error = False
        self.entries[event.seq] = call
        return call

    def _begin_child(self, event: Event, form: payloads.ChildStarted) -> None:
        if thread := self._children.pop(form["key"], None):
            self._append(thread, Entry(seq=event.seq))

    def _enter(self, form: Form) -> Thread:
        return _descend(self.top, _list_ids(form), branch_in(form["command"]))

    def _append(self, thread: Thread, entry: Entry) -> Entry:
        thread.entries.append(entry)
        self.entries[entry.seq] = entry
        return entry

    # Ends.

    def _delay(self, event: Event, form: payloads.StepDelayed) -> None:
        if entry := self._steps.get(form["command"]):
            entry.usage += self._count_lost(event, form["command"])

    def _resume(self, event: Event, form: payloads.ExecutionResumed) -> None:
        self._tokens |= dict.fromkeys(self._delayed, event.fence + 1)  # the claim increments it

    def _count_lost(self, event: Event, command: str) -> Totals:
        """A worker that was lost during a model call has taken the usage of that attempt along."""
        if (token := self._tokens.pop(command, None)) is None:
            return NOTHING
        self._delayed.discard(command)
        if event.kind in (K.STEP_RETRIED, K.EXECUTION_STEP_DELAYED):
            self._tokens[command] = event.fence
            self._delayed.add(command)
        return UNMEASURED if event.fence > token else NOTHING

    def _end_attempt(self, event: Event, form: Form) -> None:
        command = form["command"]
        if UNDER in form:  # it has only written the event before this one, such as the request for an approval
            self._append(self._enter(form), Entry(seq=event.seq - 1))
        elif USAGE in form and command not in self._steps:
            self._steps[command] = self._append(self.top, Entry(seq=self._starts.get(command, event.seq)))
        entry = self._steps.get(command)
        if event.kind != K.STEP_RETRIED:
            self._steps.pop(command, None)
            self._starts.pop(command, None)
        if entry is not None:
            entry.usage += self._count_lost(event, command) + _read_usage(entry, event, form)
            self._set_outcome(entry, form)

    def _set_outcome(self, entry: Entry, form: Form) -> None:
        answer: Any = form.get(ANSWER)
        message: Form = answer if _is_message(answer) else {"content": answer or form.get("result")}
        if "failure" in form:
            entry.error = shorten(format_failure(form["failure"]), TEXT_MAX)
        elif isinstance(entry, Call):
            self._set_result(entry, message)
        elif isinstance(entry, Turn):
            entry.answer = self._keep(message.get("content"))
            entry.reasoning = self._keep(message.get("reasoning"))
            entry.hides_calls = message is not answer
            for call in message.get("calls", ()):
                entry.add_call(self._read_call(call))

    def _set_result(self, call: Call, message: Form) -> None:
        call.result = self._keep(message.get("content"))
        call.is_error = bool(message.get("is_error"))

    def _read_call(self, form: Form) -> Call:
        id, name, handoff = (_read_name(form, member) for member in ("id", "name", "handoff"))
        return Call(id=id, name=name, handoff=handoff, arguments=self._keep(form.get("arguments") or None))

    def _keep(self, form: Any) -> Content | None:
        content = read_content(
            form, None if self._is_whole else CHARS_KEPT if self.chars < LOG_CHARS_KEPT else TEXT_MAX
        )
        self.chars += len(content.text) if content else 0
        return content


_APPLY: dict[str, Callable[[Conversation, Event, Any], None]] = {
    K.STEP_STARTED: Conversation._begin,
    K.CHILD_STARTED: Conversation._begin_child,
    K.EXECUTION_STEP_DELAYED: Conversation._delay,
    K.EXECUTION_RESUMED: Conversation._resume,
    K.STEP_RETRIED: Conversation._end_attempt,
    K.STEP_COMPLETED: Conversation._end_attempt,
    K.STEP_FAILED: Conversation._end_attempt,
}


def _read_usage(entry: Entry, event: Event, form: Form) -> Totals:
    has_asked = isinstance(entry, Turn) and ("ran_ms" in form or event.kind == K.STEP_COMPLETED)
    return read_usages(form.get(USAGE)) if has_asked or USAGE in form else NOTHING


def _descend(thread: Thread, ids: Iterable[str], branch: str) -> Thread:
    for id in ids:
        thread = (_locate_call(thread, id, branch) or _add_call(thread, id, branch)).inside
    return thread


def _locate_call(thread: Thread, id: str, branch: str) -> Call | None:
    """Some models repeat their ids, also in one answer."""
    turn = _choose_turn([turn for turn in thread.latest.values() for call in turn.calls if call.id == id], branch)
    if turn is None:
        return thread.strays.get(id)
    return min((call for call in turn.calls if call.id == id), key=lambda call: bool(call.seq))


def _add_call(thread: Thread, id: str, branch: str) -> Call:
    call = Call(id=id)
    if turn := _choose_turn([turn for turn in thread.latest.values() if turn.hides_calls], branch):
        call.arguments = CODED if turn.answer is CODED else None
        turn.add_call(call)
    else:
        thread.entries.append(thread.strays.setdefault(id, call))
    return call


def _choose_turn(turns: list[Turn], branch: str) -> Turn | None:
    """Return the newest of the turns whose task is most closely related to this one."""

    def rank(turn: Turn) -> tuple[int, int]:
        pairs = zip(turn.branch.split("."), branch.split("."), strict=False)
        return len(list(takewhile(lambda pair: pair[0] == pair[1], pairs))), turn.seq

    return max(turns, key=rank, default=None)


def _list_ids(form: Form) -> list[str]:
    return [str(id) for id in form[UNDER]["calls"][:DEPTH_MAX]] if UNDER in form else []


def _is_message(form: Any) -> bool:
    return isinstance(form, dict) and "role" in form


def _read_name(form: Form, member: str) -> str:
    return make_line(str(form.get(member) or ""))
