"""Gives every agent of a run a recorded model, whether it has a model's name or an object."""

from __future__ import annotations

from dataclasses import replace
from importlib import import_module
from importlib.util import find_spec
from typing import Any

from agents.run_internal import run_loop

from loom.agents.openai_seams.recorded_model import RecordedModel
from loom.agents.openai_seams.runs import RUN, is_in_run, is_recording
from loom.agents.seams import around
from loom.worker.this_step import locate_step


def _locate_module(name: str) -> Any:
    """Return a module that 0.32 has split off from `run_loop`. A seam only works in the module that makes the call."""
    path = f"agents.run_internal.{name}"
    return import_module(path) if find_spec(path) else run_loop


_CHOOSER = _locate_module("turn_input")
_ASKER = _locate_module("model_turn")


def _get_model(original: Any, agent: Any, *args: Any, **others: Any) -> Any:
    model = original(agent, *args, **others)
    if isinstance(model, RecordedModel):  # by an earlier seam, which an observer has wrapped
        return model
    return RecordedModel(model, RUN.get(), agent.name)


def _install_seam() -> Any:
    around(_CHOOSER, "get_model", when=lambda: is_recording() or (is_in_run() and locate_step()))(_get_model)
    return _CHOOSER.get_model


_seam = _install_seam()


def renew_seam() -> None:
    """Call this before each run. A Sentry that starts after the adapter's import replaces the seam of `get_model`."""
    global _seam
    if _CHOOSER.get_model is not _seam:
        _seam = _install_seam()


@around(_ASKER, "get_response_with_retry", when=is_recording)
@around(_ASKER, "stream_response_with_retry", when=is_recording)
def _leave_timers_to_step(original: Any, **arguments: Any) -> Any:
    """The step has the timeout and the retries. Without a policy, the settings only apply to the client's retries."""
    retry = arguments["retry_settings"]
    return original(**arguments | {"timeout": None, "retry_settings": retry and replace(retry, policy=None)})
