"""Counts the conformance cases that each implementation passed in a run of pytest."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable

STORES = (
    *("memory", "sqlite", "postgres", "postgres-pgbouncer"),
    *("http-memory", "http-sqlite", "http-postgres", "embedded-postgres"),
)
_CASE = re.compile(r"conformance/test_(\w+)\.py::test_the_contract_holds")


def count_cases(passed: Iterable[str]) -> Counter[str]:
    """Count the passed cases by implementation, from the ids of passed tests."""
    found = (_CASE.search(nodeid) for nodeid in passed)
    return Counter(match[1].replace("_", "-") for match in found if match)


def list_short(counts: Counter[str]) -> list[str]:
    """Return the implementations that ran and passed fewer cases than another one."""
    return [store for store in STORES if 0 < counts[store] < max(counts.values())]


def closing_line(counts: Counter[str]) -> str:
    """Return the summary line: `cases: memory 879 · sqlite 879 · …`, and who passed fewer than another one."""
    line = "cases: " + " · ".join(f"{store} {counts[store]}" for store in STORES if counts[store])
    short = list_short(counts)
    return f"{line}; too few: {', '.join(short)}" if short else line
