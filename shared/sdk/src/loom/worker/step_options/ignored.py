"""Warnings of options that can't work where they are used. Each is logged once, and the program goes on."""

from __future__ import annotations

import logging
from functools import lru_cache

logger = logging.getLogger("loom.worker.steps")


def warn_if_nested(name: str, **options: object) -> None:
    """Warn that a step which another step calls ignores these options, if they are set."""
    if names := ", ".join(f"`{option}`" for option, value in options.items() if value):
        warn_once(
            f"step {name} is called inside another step, where it runs without its {names}: "
            "call it from the workflow function, or set these options to None for this call"
        )


@lru_cache(maxsize=1_000)
def warn_once(text: str) -> None:
    """Log the text unless this process has done so."""
    logger.warning("%s", text)
