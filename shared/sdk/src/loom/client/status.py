"""The form of a workflow's status in the meta of its execution."""

from __future__ import annotations

from typing import Any

from loom.client.values.plain import encode_plain
from loom.kernel.model.raw_json import RawJson, encode


def encode_status(value: Any) -> RawJson:
    """Return the meta with this status. Raises TypeError if it can't be serialized to JSON."""
    return encode({"status": encode_plain(value)})


def read_status(meta: RawJson | None) -> Any:
    """Return the status in a meta, or None if it has none."""
    form = None if meta is None else meta.parse()
    return form.get("status") if isinstance(form, dict) else None
