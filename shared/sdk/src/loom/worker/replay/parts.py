"""The parts from which a `WorkflowInstance` is built. A log of earlier replay rules replaces some (`earlier/`)."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from loom.client.values.converter import Converter
from loom.worker.commands.cancels import Cancels
from loom.worker.commands.commands import Commands
from loom.worker.commands.debts import Debts
from loom.worker.context import Context
from loom.worker.event_loop.loop import WorkflowLoop
from loom.worker.replay.checks import Checks
from loom.worker.replay.defaults import Defaults
from loom.worker.replay.leftovers import Leftovers
from loom.worker.replay.reruns.matcher import Matcher
from loom.worker.replay.unread_messages import UnreadMessages
from loom.worker.workflow_state import WorkflowState

_make_converter = partial(Converter, keeps_meanings=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class Parts:
    """The constructor of each part. It takes the arguments of its default."""

    loop: Callable[..., WorkflowLoop] = WorkflowLoop
    converter: Callable[..., Converter] = _make_converter
    defaults: Callable[..., Defaults] = Defaults
    commands: Callable[..., Commands] = Commands
    debts: Callable[..., Debts] = Debts
    cancels: Callable[..., Cancels] = Cancels
    state: Callable[..., WorkflowState] = WorkflowState
    context: Callable[..., Context] = Context
    checks: Callable[..., Checks] = Checks
    leftovers: Callable[..., Leftovers] = Leftovers
    matcher: Callable[..., Matcher] = Matcher
    unread: Callable[..., UnreadMessages] = UnreadMessages


TODAY = Parts()
