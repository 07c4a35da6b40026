"""Values and failures as HTML. JSON is laid out without parsing it, so every number and key stays as it is stored."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import suppress

from htpy import Element, Node, a, details, div, p, pre, span, strong, summary

from loom.client.values.storage import CODED
from loom.kernel import calls as c
from loom.kernel.explain.conversations.entries import Content
from loom.kernel.explain.timeline.fold import TEXT_MAX
from loom.kernel.model.events import Event
from loom.kernel.model.events import EventKind as K
from loom.kernel.model.heads import Head
from loom.kernel.model.large_values import REFERENCE, read_reference
from loom.kernel.model.objects import ObjectName, Pointer, read_pointer
from loom.kernel.model.raw_json import RawJson, split_members
from loom.kernel.text.events import shorten
from loom.kernel.text.tracebacks import drop_loom_frames
from loom_event_store.console.execution.frame import make_page, read_head, read_number
from loom_event_store.console.links import address_of
from loom_event_store.console.visit import Visit
from loom_servicekit.pages.frame import Page
from loom_servicekit.pages.parts import show_card, show_pager

LINE_CHARS = 60  # a value up to this length stays on one line
COLOURED_CHARS = 50_000
PART_BYTES = 1 << 20  # of a large value on one page
DEPTH_MAX = 16  # deeper levels aren't indented further

_CODED_TAG = span(".tag", title="Only your workers and clients have the codec")["coded"]
_TOKEN = re.compile(
    rf'(?P<coded>\{{"{re.escape(CODED)}":"[A-Za-z0-9+/=]*(?:"\}}|$))|(?P<large>{REFERENCE.pattern})'
    r'|(?P<text>"(?:[^"\\]|\\.?)*+"?)(?P<key>\s*:)?|(?P<empty>\{\s*\}|\[\s*\])|(?P<mark>[\[\]{},])|[^\s"\[\]{},]+',
    re.DOTALL,
)
VALUE_MEMBERS: dict[str, str] = {
    K.EXECUTION_STARTED: "input",
    K.EXECUTION_DEBOUNCED: "input",
    K.STEP_COMPLETED: "result",
    K.STEP_FAILED: "failure",
    K.STEP_RETRIED: "failure",
    K.CHILD_OUTCOME: "outcome",
    K.MESSAGE_CONSUMED: "payload",
    K.EXECUTION_MESSAGE_REPLIED: "payload",
    K.EXECUTION_MESSAGE_REJECTED: "payload",
    K.EXECUTION_APPROVAL_REQUESTED: "show",
    K.EXECUTION_APPROVAL_CLOSED: "decision",
}


def show_content(event: Event, head: Head) -> Node:
    """Return the value or failure in an event, with the whole payload folded below it."""
    member = VALUE_MEMBERS.get(event.kind)
    value = event.payload if event.kind == K.EXECUTION_FAILED else member and split_members(event.payload).get(member)
    if not value:
        return show_value(event.payload, head)
    show = show_failure if member in ("failure", None) else show_value
    return [show(value, head), details(".lines")[summary["the whole payload"], show_value(event.payload, head)]]


def show_failure(failure: str, head: Head, with_causes: str = "") -> Node:
    """Return the error, its details, and its traceback without Loom's frames. Other forms are shown as values.

    `with_causes`: a longer traceback to show instead of the stored one.
    """
    with suppress(ValueError, RecursionError):
        match RawJson(failure).parse():
            case {"type": str(kind), "message": str(message), **more}:
                traceback = with_causes or more.get("traceback")
                extra = split_members(RawJson(failure))["details"]
                return div(".failure")[
                    p[strong[kind], message and f": {message}"],
                    extra != "null" and show_value(extra, head),
                    isinstance(traceback, str) and traceback and _block(drop_loom_frames(traceback).rstrip()),
                ]
    return show_value(failure, head)


def show_value(text: str, head: Head, chars_max: int | None = None) -> Element:
    """Return JSON with a line for each member, up to `chars_max` characters. A single text is shown as it reads."""
    is_cut = chars_max is not None and len(text) > chars_max
    if text.startswith('"') and "\\n" in text and not is_cut:
        with suppress(ValueError):
            return _block(json.loads(text))
    parts = list(_lay_out(text[:chars_max], head, is_coloured=len(text) <= COLOURED_CHARS or is_cut))
    return _block([parts, is_cut and " …"])


def show_text(content: Content | None, head: Head) -> Node:
    """Return a prompt, an answer, or the arguments or result of a tool. Markdown and HTML in it stay text."""
    if content is None:
        return None
    if content.form == "json":
        return show_value(content.text, head, len(content.text) - 1 if content.is_cut else None)
    return div(".prose", dir="auto")[_CODED_TAG if content.form == "coded" else content.text, content.is_cut and " …"]


def outline_value(content: Content) -> Element:
    """Return the beginning of a text or value on one line. An object reads `order: 17, city: "Rome"`."""
    text = shorten(content.text, TEXT_MAX)
    if content.form != "json":
        return span(".outline")[text]
    if read_reference(RawJson(text)):
        return span(".outline")["a large value"]
    if text.startswith('{"'):
        text = text[1:].removesuffix("}")
    tokens = ((token["key"] and token["text"], token[0]) for token in _TOKEN.finditer(text))
    return span(".outline")[
        [span(".quiet")[key[1:-1], ": "] if key else ", " if word == "," else word for key, word in tokens]
    ]


def _block(content: Node) -> Element:
    return pre(".value", tabindex="0")[content]


def _lay_out(text: str, head: Head, *, is_coloured: bool) -> Iterator[Node]:
    depth, is_short = 0, len(text) <= LINE_CHARS
    for token in _TOKEN.finditer(text):
        if token["coded"]:
            yield _CODED_TAG
        elif token["large"]:
            reference = REFERENCE.fullmatch(token[0])
            assert reference is not None
            yield a(href=f"{address_of(head)}/values/{reference[1]}")[f"a large value of {reference[2]} bytes"]
        elif mark := token["mark"]:
            depth += (mark in "[{") - (mark in "]}")
            gap = (" " if mark == "," else "") if is_short else "\n" + "  " * min(depth, DEPTH_MAX)
            yield gap + mark if mark in "]}" else mark + gap
        elif token["key"]:
            yield [span(".key")[token["text"]] if is_coloured else token["text"], ": "]
        elif is_coloured and not token["empty"]:
            yield span(".text" if token["text"] else ".literal")[token[0]]
        else:
            yield token[0]


async def make_value_page(visit: Visit) -> Page:
    """Return the page of a large value. One of several parts is shown as it is stored. Raises NotFound."""
    head, digest = await read_head(visit), visit.request.path_params["digest"]
    data = (await visit.store.ask(c.ReadValue(namespace=visit.namespace, digest=digest))).data
    if pointer := read_pointer(data):
        return make_page(
            head, "Large value", _show_object(ObjectName(namespace=visit.namespace, digest=digest), pointer)
        )
    parts = max(1, -(-len(data) // PART_BYTES))
    part = min(parts, read_number(visit.query.get("part")))
    text = data[_align(data, (part - 1) * PART_BYTES) : _align(data, part * PART_BYTES)].decode("utf-8", "replace")
    address, content = (
        f"{address_of(head)}/values/{digest}?part=",
        show_value(text, head) if parts == 1 else _block(text),
    )
    if data.startswith(f"{CODED}\n".encode()):
        parts, part, content = 1, 1, p[span(".tag")["coded"], " Only your workers and clients have the codec."]
    links = {
        "Previous": f"{address}{part - 1}" if part > 1 else "",
        "Next": f"{address}{part + 1}" if part < parts else "",
    }
    remark = f"{len(data):,} bytes" + (f", part {part} of {parts}" if parts > 1 else "")
    return make_page(head, "Large value", show_card(None, content, show_pager(links, remark)))


def _show_object(name: ObjectName, pointer: Pointer) -> Node:
    remark = p[f"This value has {pointer.size:,} bytes. Only your workers and clients can read it, from their bucket."]
    return show_card(None, remark, _block(f"object   {name.path}\nSHA-256  {pointer.sha256}"))


def _align(data: bytes, member: int) -> int:
    """Return the first place from this one on that isn't within a character of UTF-8."""
    return next((at for at in range(member, min(member + 4, len(data))) if data[at] & 0xC0 != 0x80), member)
