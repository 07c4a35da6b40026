"""The id of a start that names none. Clients and the event store's routes must derive the same one."""

from __future__ import annotations

import re

from loom.client.values.json_digests import digest_value
from loom.kernel.store.validation import NEW_ID

_NOT_IN_IDS = re.compile(r"[^A-Za-z0-9._-]+")
"""Derived ids have no colon. With another spelling, a start that is repeated after an upgrade would run twice."""


def derive_id(workflow: str, key: str) -> str:
    """Return the id of a start that names none. If ids can't contain the name, the digest tells workflows apart."""
    prefix = _NOT_IN_IDS.sub("_", workflow)[: NEW_ID.longest - 17]
    return f"{prefix}-{digest_value(key if prefix == workflow else [workflow, key])[:16]}"
