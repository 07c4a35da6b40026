"""The words of a question or a page, as the search compares them. The site's search gets the same rules as data."""

from __future__ import annotations

import re
from functools import cache
from itertools import pairwise

WORD = "[a-z0-9]+"

_IGNORED = """
    a about am an and any are as be been but by can could d did do does doesn don for from get gets had has have how i
    if in into is isn it its ll loom m make me my of on or our s should so some t than that the their them then there
    these they this to use using ve want was way we what when where which why will with would you your
"""
IGNORED = frozenset(_IGNORED.split())

ENDINGS = (
    ("(?<=..)ie[sd]$", "y"),
    ("(?<=..[^su])s$", ""),
    ("(?<=...)(ing|ed|ion|ly|istic|ism)$", ""),
    ("(?<=....)(ment|ure|ency|ent)$", ""),
    ("(?<=...)e$", ""),
    ("(?<=.....)at$", ""),
    (r"(?<=..(.))\1$", ""),
)
"""Replacements that turn a word into its stem, one after the other: "cancellation" and "cancelled" become "cancel"."""

OUR_WORDS = {
    "activity": "step",
    "arguments": "values",
    "auth": "key",
    "authentication": "key",
    "beat": "schedule",
    "compensation": "undo",
    "countdown": "delay",
    "cron": "schedule",
    "dashboard": "console",
    "debounce": "debouncing",
    "dedupe": "deduplication",
    "dlq": "dead letter",
    "duplicate": "twice",
    "eta": "delay",
    "exception": "error",
    "flower": "console",
    "history": "log",
    "k8s": "kubernetes",
    "llm": "agent",
    "nondeterminism": "deterministic",
    "nondeterministic": "nondeterminism",
    "payload": "values",
    "periodic": "schedule",
    "postgresql": "postgres",
    "purge": "clear",
    "pytest": "test",
    "recurring": "schedule",
    "revoke": "cancel",
    "rollback": "undo",
    "signal": "message",
    "ssl": "tls",
    "stop": "cancel",
    "subworkflow": "child",
    "task": "job",
    "throttle": "rate limit",
    "timer": "sleep",
    "ui": "console",
}
"""The words of people who know Celery or Temporal, with the manual's. A search for the former also finds the latter."""


def list_terms(text: str) -> list[str]:
    """Return the stems of the words that say something."""
    return [_stem(word) for word in re.findall(WORD, text.lower()) if word not in IGNORED]


def with_pairs(terms: list[str]) -> list[str]:
    """Add each two neighbours as a term, so that "rate limit" counts for more than "rate" and "limit"."""
    return [*terms, *(f"{first} {second}" for first, second in pairwise(terms))]


@cache
def _stem(word: str) -> str:
    for ending, replacement in ENDINGS:
        word = re.sub(ending, replacement, word)
    return word
