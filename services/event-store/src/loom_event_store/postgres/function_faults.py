"""Errors of SQL functions. The store then makes the calls in a slower way, which would hide a bug for good."""

from __future__ import annotations

import logging

import asyncpg

from loom_event_store.storage.best_effort import RateLimiter

EVERY_S = 60.0

EXPECTED = (
    "23505",  # a rival has taken the id or the key
    "40",  # a deadlock
    "55P03",  # a lock is taken
    "22P05",  # a user's JSON has a NUL, which only the kernel can store
    "LM",  # Loom's own refusals
)
"""The beginnings of the SQLSTATEs with which a correct function ends."""

log = logging.getLogger(__name__)

_warned = RateLimiter(EVERY_S)


def warn_of_fault(statement: str, error: BaseException) -> None:
    """Log an unexpected error once a minute for each statement. Postgres' message is left out, as it may quote data."""
    if not isinstance(error, asyncpg.PostgresError):
        return
    sqlstate = str(error.sqlstate)
    if not sqlstate.startswith(EXPECTED) and _warned.take(statement):
        log.warning(
            "the statement %s has failed with SQLSTATE %s, so its calls take a slower way: "
            "run `loom migrate`, and read the log of Postgres",
            statement,
            sqlstate,
        )
