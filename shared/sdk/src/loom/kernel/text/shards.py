"""Sentences about shards."""

from __future__ import annotations

from collections.abc import Sequence


def format_missing(shards: Sequence[str]) -> str:
    """Return the warning for a partial list."""
    return f"This list is partial. It lacks the namespaces of the shards that don't respond: {', '.join(shards)}."
