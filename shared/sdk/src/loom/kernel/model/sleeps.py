"""The sleeps and timeouts of a park, which an operator may end early."""

from __future__ import annotations

from collections.abc import Iterable

from loom.errors import Invalid
from loom.kernel.model.command_ids import is_command_id, is_named, name_in
from loom.kernel.model.parks import TimerWait, Wait


def is_sleep(timer: str) -> bool:
    """Return whether this is the id of a sleep or a timeout. The retry of a step with such a name looks the same.

    The timers of approvals, batches and undos don't count, because the store or a guarantee depends on their time.
    """
    name = name_in(timer)
    if not is_command_id(timer) or name.startswith("decision "):
        return False
    return name in ("sleep", "timeout") or name.endswith("~timeout")


def list_sleeps(waits: Iterable[Wait]) -> list[str]:
    """Return the ids of the sleeps and timeouts among these waits."""
    return [wait.id for wait in waits if isinstance(wait, TimerWait) and is_sleep(wait.id)]


def choose_sleep(waits: Iterable[Wait], text: str) -> str:
    """Return the id of the one sleep or timeout with this name or id. Raises Invalid if there is none, or several."""
    sleeps = list_sleeps(waits)
    named = [id for id in sleeps if is_named(id, text)]
    if not sleeps:
        raise Invalid("the execution waits for no sleep or timeout: `loom why` shows what it waits for")
    if not named:
        raise Invalid(f"no open sleep or timeout is called {text!r}: use one of {', '.join(sleeps)}")
    if len(named) > 1:
        raise Invalid(f"several open timers are called {text!r}: use one of {', '.join(named)}")
    return named[0]
