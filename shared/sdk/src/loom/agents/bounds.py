"""The most tokens that a request can use. No tokenizer makes more than one token of a byte, so none is needed."""

from __future__ import annotations

import json
import unicodedata
from collections.abc import Mapping
from dataclasses import dataclass, field

from loom.agents.requests import Request, Tokens
from loom.misuse import misuse

PREAMBLE_TOKENS = 1_000  # for the text that providers put before a conversation, such as their rules for tools

_UNSEEN_TYPES = frozenset(
    {"image", "image_url", "input_image", "computer_screenshot", "audio", "input_audio", "video", "video_url"}
    | {"file", "input_file", "document", "media", "container_upload", "item_reference"}
)
_USERS_JSON = ("parameters", "input_schema", "schema", "arguments", "args", "metadata")  # any `type` may occur in it


def bound_tokens(request: Request, unseen_tokens: int | None) -> Tokens:
    """Return the upper bounds of a request. Raises ValueError if it has none."""
    if not request.max_tokens or request.max_tokens < 0:
        raise misuse(f"a budget can't cover a request to {request.model} without a limit: set the model's max_tokens")
    hidden = _Hidden([*filter(None, [request.unseen]), *(f"the tool {name}" for name in request.hosted_tools)])
    text = json.dumps(hidden.remove_from(request.content), ensure_ascii=False, default=str)
    if hidden.inputs and unseen_tokens is None:
        raise misuse(
            f"a budget can't cover a request to {request.model}, because the tokens of {hidden.inputs[0]} are unknown: "
            "set the adapter's unseen_tokens to the most that such input adds to a request"
        )
    seen = max(len(each.encode(errors="surrogatepass")) for each in (text, unicodedata.normalize("NFKC", text)))
    unseen = hidden.thoughts * request.max_tokens + (unseen_tokens or 0) * bool(hidden.inputs)
    return Tokens(input_tokens=PREAMBLE_TOKENS + seen + unseen, output_tokens=request.max_tokens * request.choices)


@dataclass(slots=True)
class _Hidden:
    """The input whose size in a request says nothing about its tokens."""

    inputs: list[str] = field(default_factory=list)
    thoughts: int = 0  # earlier reasoning that the provider has kept; each was part of one answer

    def remove_from(self, value: object) -> object:
        """Return the value without such input, and say what that was."""
        match value:
            case {"type": str(kind)} if kind in _UNSEEN_TYPES:
                self.inputs.append(f"its {kind}")
                return None
            case {"type": "reasoning", **members}:
                self.thoughts += not members.get("encrypted_content")
            case {"type": "tool_use"}:
                pass
            case Mapping():
                return {key: each if key in _USERS_JSON else self.remove_from(each) for key, each in value.items()}
            case list() | tuple():
                return [self.remove_from(each) for each in value]
        return value
