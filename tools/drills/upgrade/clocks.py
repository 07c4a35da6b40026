"""Moves the clock of a store, so that the timers of a scene come due exactly when they should."""

from __future__ import annotations

import subprocess

from tests.fixtures.postgres import Postgres

SOON_S = 12 * 3_600
"""The delay of a scene's timers. However slow the machine is, none is due before the clock is moved."""
AHEAD_S = SOON_S + 3_600

_AHEAD = """
CREATE OR REPLACE FUNCTION event_store.instant() RETURNS bigint LANGUAGE sql VOLATILE AS
    'SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint + {ms}';
CREATE OR REPLACE FUNCTION timers.loom_now() RETURNS bigint LANGUAGE sql STABLE AS
    'SELECT floor(extract(epoch FROM statement_timestamp()) * 1000)::bigint + {ms}';
"""


def shift_clock(offset: str) -> dict[str, str]:
    """Return the variables with which a process lives at another time, such as `-5y` or `+60`, through libfaketime."""
    library = subprocess.check_output(["faketime", "-m", "-f", offset, "printenv", "LD_PRELOAD"], text=True).strip()
    return {
        "LD_PRELOAD": library,
        "FAKETIME": offset,
        "FAKETIME_DONT_FAKE_MONOTONIC": "1",
        "FAKETIME_FORCE_MONOTONIC_FIX": "0",  # it disturbs the timed waits for the GIL, and threads then crawl
        "NO_FAKE_STAT": "1",
    }


async def advance_database(server: Postgres, database: str, seconds: int) -> None:
    """Put the clocks of the event store and of timers ahead, while their services run."""
    await server.execute(_AHEAD.format(ms=seconds * 1000), database)
