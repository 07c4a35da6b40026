"""The words of the lists of delayed starts and retries, which the console and `loom list` share."""

from __future__ import annotations

from loom.kernel.calls import TIMERS_SEARCHED

AFTER_ANOTHER_RUN = "after another run"
NOTHING = {"scheduled": "no start is delayed", "retrying": "no step waits for a retry"}
SEARCH_STOPPED = f"the search has stopped after {TIMERS_SEARCHED:,} executions with a timer"
