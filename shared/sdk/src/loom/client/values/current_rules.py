"""The replay rules for conversions that a workflow function causes far from its converter."""

from __future__ import annotations

import asyncio

from loom.kernel.model.replay_rules import REPLAY, ReplayRules, rules_of


def read_current_rules() -> ReplayRules:
    """Return the rules of the workflow function that is running. Clients and steps have the newest."""
    return getattr(asyncio._get_running_loop(), "rules", None) or rules_of(REPLAY)
