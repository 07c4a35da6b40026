"""Labels: texts for people that tell the calls of one step apart. A replay never makes or compares them."""

from __future__ import annotations

import inspect
import logging
from collections.abc import Callable
from functools import lru_cache
from typing import Any

from loom.client.values.failures import RAISED_BY_USERS
from loom.kernel.text.events import make_line
from loom.worker.rates import call_as_step

Label = str | Callable[..., object]
"""A text, or a function that makes it from the step's arguments."""

Arguments = tuple[tuple[Any, ...], dict[str, Any]]

logger = logging.getLogger("loom.worker.labels")


def check_label(label: Label | None) -> Label | None:
    """Return the label. Raises TypeError if it is neither a text nor a function."""
    if label and not isinstance(label, str) and not callable(label):
        raise TypeError(f"a label must be a text or a function of the step's arguments, not {type(label).__name__}")
    return label or None


def make_label(
    name: str, label: Callable[..., object], function: Callable[..., Any], copy: Callable[[], Arguments]
) -> str:
    """Return one short line for a call of the step `function`. Empty if `label` returns None or raises."""
    try:
        made = call_as_step(label, function, *copy())
        if inspect.iscoroutine(made):
            made.close()
            raise TypeError
        return "" if made is None else make_line(str(made))
    except RAISED_BY_USERS as error:
        _warn_once(name, type(error).__name__)  # the message may quote data
        return ""


@lru_cache(maxsize=1_000)
def _warn_once(name: str, error: str) -> None:
    logger.warning(
        "the label function of step %s raised %s, so the step runs without a label: "
        "write it with def or lambda, and name its parameters as the step does",
        name,
        error,
    )
