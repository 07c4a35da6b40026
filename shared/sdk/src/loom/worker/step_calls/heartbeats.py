"""The signs of life of an attempt at a step with a `heartbeat`: its reports and checkpoints."""

from __future__ import annotations

import asyncio
from datetime import timedelta

from loom.clock import ms_left
from loom.misuse import misuse


class HeartbeatTimer:
    """The time of one attempt's last sign of life. `beat` may be called in any thread."""

    def __init__(self) -> None:
        self._time = asyncio.get_running_loop().time
        self._last = self._time()

    def beat(self) -> None:
        """Remember a sign of life."""
        self._last = self._time()

    def count_silent_ms(self) -> int:
        """Return the time since the last sign of life."""
        return round((self._time() - self._last) * 1000)


def read_heartbeat(option: object) -> int | None:
    """Return the option `heartbeat` in milliseconds. Raises ValueError unless it is a positive duration or None."""
    if option is None:
        return None
    seconds = option.total_seconds() if isinstance(option, timedelta) else option
    if isinstance(seconds, bool) or not isinstance(seconds, int | float) or not seconds >= 0.001:
        raise misuse(
            f"heartbeat must be positive seconds, a timedelta or None, not {option!r}: write, for example, heartbeat=60"
        )
    return ms_left(min(seconds, timedelta.max.total_seconds()))
