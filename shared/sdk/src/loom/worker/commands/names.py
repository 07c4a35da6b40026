"""The limits of the names, keys and ids in commands."""

from __future__ import annotations

from loom.kernel.model.parks import Message
from loom.kernel.store.validation import text_form
from loom.misuse import misuse, tolerate

NAME_CHARS_MAX = 200
ID_CHARS_MAX = 255  # the limit of all stores for the id of a wait
RUN_CHARS_MAX = 15  # reserved for `@<run>` at the end of a child's key


def check_name(name: str) -> str:
    """Return `name` if it can be part of a command's id. Raises ValueError if it is empty, too long or unprintable."""
    if not name or len(name) > NAME_CHARS_MAX or not name.isprintable():
        raise misuse(f"a name must have 1 to {NAME_CHARS_MAX} printable characters, not {name!r}")
    return name


def tolerate_label(label: str) -> None:
    """Raise ValueError for a label that is no valid name, unless the log's rules tolerate such data."""
    try:
        check_name(label)
    except ValueError as error:
        tolerate(error)


def check_key(key: str | None) -> str | None:
    """Return `key` if a message can have it, or None if any key will do. Raises ValueError for an invalid one."""
    if key is not None and (rule := text_form(Message, "key").why_not(key)):
        raise misuse(f"a key {rule}, not {key[:80]!r}")
    return key


def check_id(id: str) -> str:
    """Return `id` if a wait can have it. Raises ValueError if it is too long."""
    if len(id) > ID_CHARS_MAX:
        raise misuse(f"tasks are nested too deeply: the command's id would be too long: {id[:80]}…")
    return id
