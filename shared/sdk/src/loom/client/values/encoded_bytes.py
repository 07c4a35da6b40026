"""Bytes as `{"base64": ...}` without a note. Results show them like this, so other programs send them like this."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from loom.client.values.expected import Expected
from loom.client.values.notes import NO_NOTE, Note
from loom.client.values.records import is_record_class

_BASE64 = re.compile(r"(?:[A-Za-z0-9+/]{4})*+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?")


def note_bytes(form: Any, expected: Expected) -> Note:
    """Return the note that the SDK would have sent for such objects, where bytes are expected and no object is."""
    if not isinstance(form, dict | list) or not expected.members or expected.is_open:
        return NO_NOTE
    if bytes in expected.classes and _is_encoded(form) and not any(map(_takes_objects, expected.classes)):
        return {"type": "bytes"}
    items = form.items() if isinstance(form, dict) else enumerate(form)
    notes = {str(key): note for key, item in items if (note := note_bytes(item, expected.at(key)))}
    return {"items": notes} if notes else NO_NOTE


def _takes_objects(cls: type[Any]) -> bool:
    return issubclass(cls, Mapping) or is_record_class(cls)


def _is_encoded(form: Any) -> bool:
    text = form.get("base64") if isinstance(form, dict) and len(form) == 1 else None
    return isinstance(text, str) and _BASE64.fullmatch(text) is not None
