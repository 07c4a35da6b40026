"""Workflows that a worker doesn't claim because its processes are busy. A run that has a process names them."""

from __future__ import annotations

from collections.abc import Iterable

from loom.kernel.model.raw_json import UNREADABLE, RawJson, encode

REF = "loom/processes"
"""The name of the transcript with the notice. It decides nothing, and only counts under the token that wrote it."""

STEP_CHARS_MAX = 200


def write_notice(step: str, workflows: Iterable[str]) -> bytes:
    """Return the notice that `step` has a process, and that these workflows, each as `name@version`, wait for one."""
    return encode({"step": step, "workflows": sorted(workflows)}).encode()


def locate_step(data: bytes, workflow_key: str) -> str | None:
    """Return the name of the step in a notice, or None if the notice is unreadable or doesn't name this workflow."""
    try:
        form = RawJson(data.decode()).parse()
        if workflow_key not in form["workflows"]:
            return None
        return str(form["step"])[:STEP_CHARS_MAX].encode(errors="replace").decode()
    except UNREADABLE:
        return None
