"""Words for the messages that an execution has left at its end. The sentences lack their subject, the execution."""

from __future__ import annotations

from collections.abc import Iterable

from loom.kernel.model.approvals import DECISION

NAMES_SHOWN = 5


def format_never_read(count: int, names: str | None) -> str:
    """Describe the messages that are still in the inbox, or that a wait has taken in vain."""
    text = f"ended with {count} message{'' if count == 1 else 's'} that it never read"
    return f"{text}: {names}" if names else text


def format_unanswered(count: int, names: str | None) -> str:
    """Describe the requests that it has received and not answered."""
    return f"ended without a reply to {count} request{'' if count == 1 else 's'}: {names}"


def list_names(messages: Iterable[tuple[str, str | None]], *, has_more: bool = False) -> str:
    """Name the first messages by their names and keys, each once."""
    texts = [_name(name, key) for name, key in dict.fromkeys(messages)]
    return ", ".join([*texts[:NAMES_SHOWN], "…"] if has_more or len(texts) > NAMES_SHOWN else texts)


def _name(name: str, key: str | None) -> str:
    return f'the decision of the approval "{key}"' if name == DECISION else format_message(name, key)


def format_message(name: str | None, key: str | None) -> str:
    """Name a message: `"paid" with key 17`."""
    return f'"{name}"' if key is None else f'"{name}" with key {key}'
