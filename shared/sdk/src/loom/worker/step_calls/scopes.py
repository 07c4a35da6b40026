"""The hooks around an attempt: the user's, and a scope of its own for Sentry."""

from __future__ import annotations

import sys
from collections.abc import Sequence

from loom.hooks import HOOKS, Hook


def list_hooks() -> Sequence[Hook]:
    """Return the hooks, the outermost first. Without its own scope, a job's report would name another job's user."""
    isolation_scope = getattr(sys.modules.get("sentry_sdk"), "isolation_scope", None)
    return HOOKS if isolation_scope is None else (isolation_scope, *HOOKS)
