"""A start whose arguments are packed, so that another thread or process can make it, also later."""

from __future__ import annotations

from collections.abc import Collection
from time import monotonic
from typing import Any

from loom.client.outgoing import START_OPTIONS
from loom.client.values.converter import Converter, Packed
from loom.client.workflow_ref import WorkflowRef
from loom.kernel.model.heads import DEFAULT_QUEUE

HELD_MIN_MS = 1_000  # a shorter wait isn't reported, because the store would then make each start of a batch on its own


class PackedStart(WorkflowRef[..., Any]):
    """A reference that has its arguments, and lacks the function. Start it without further arguments.

    Make it on the caller's thread, to which a lazy value such as a translation belongs. Raises TypeError for wrong
    options or arguments, and UnsupportedValue for an argument that wouldn't arrive whole.
    """

    def __init__(
        self, workflow: WorkflowRef[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any], *, has_codec: bool
    ) -> None:
        super().__init__(workflow.name, workflow.version)
        self.follows_rollout = workflow.follows_rollout
        self._is_job = workflow._is_job
        self._subject_from = workflow._subject_from
        self._inherits_group = workflow._inherits_group
        self.chosen = workflow.read_options(*START_OPTIONS).copy()
        if self.chosen.get("queue") is None:
            # The caller only gets an id, so it won't run an execution without a queue itself.
            self.chosen["queue"] = DEFAULT_QUEUE
        workflow.check_arguments(args, kwargs, "the")
        workflow._check_group()
        converter = Converter(has_codec=has_codec, warns=False)
        self._input = workflow.pack_input(workflow.arrange_input(args, kwargs), converter, kwargs)
        self.held_at: float | None = None
        """The `monotonic` time since which a block holds the start."""

    def _count_held_ms(self) -> int:
        held_ms = 0 if self.held_at is None else round((monotonic() - self.held_at) * 1000)
        return held_ms if held_ms >= HELD_MIN_MS else 0

    def pack_input(
        self, arguments: list[Any] | dict[str, Any], converter: Converter, keywords: Collection[str] = ()
    ) -> Packed:
        return self._input
