"""The body of a delivery as a workflow's argument. Its bytes tell JSON from a form, as no media type is signed."""

from __future__ import annotations

import re
from collections import defaultdict
from urllib.parse import parse_qsl

from loom.errors import Invalid
from loom.kernel.model.raw_json import NULL, RawJson
from loom.kernel.model.store_limits import Limits
from loom.text_files import decode_text
from loom_event_store.clients.client_request import check_json

FIELDS_MAX = 10_000

_FORM = re.compile(r"[^\s=\"<\[{][^\s=]*=")  # no JSON begins like this, and no XML


def read_argument(body: bytes, form_field: str | None, limits: Limits) -> RawJson:
    """Return JSON as it was sent, and a form as an object. Raises Invalid or TooLarge.

    `form_field`: if a form has only this field, its value is the JSON.
    """
    try:
        text = decode_text(body).strip(" \t\r\n")
    except ValueError:
        raise Invalid("the body isn't UTF-8: send JSON or a form") from None
    if _FORM.match(text):
        fields = _read_form(text)
        if form_field is None or fields.keys() != {form_field}:
            return RawJson.of({name: texts if len(texts) > 1 else texts[0] for name, texts in fields.items()})
        text = fields[form_field][0]
    if text:
        check_json(text, limits, remedy="send JSON or a form")
    return RawJson(text or NULL)


def _read_form(text: str) -> dict[str, list[str]]:
    fields = defaultdict[str, list[str]](list)
    try:
        for name, value in parse_qsl(text, keep_blank_values=True, errors="strict", max_num_fields=FIELDS_MAX):
            fields[name].append(value)
    except ValueError:
        raise Invalid(f"the form isn't UTF-8, or has more than {FIELDS_MAX} fields: send JSON") from None
    return fields
