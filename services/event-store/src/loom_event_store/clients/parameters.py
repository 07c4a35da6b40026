"""The parameters of the routes for clients. Each is defined once, for reading it and for OpenAPI."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import Any, Generic, Literal, TypeVar

from loom.kernel import calls as c
from loom.kernel.model.times import FORMS, parse_duration
from loom.kernel.store.validation import NumberForm, TextForm, text_form
from loom.wire.codec import KEY_HEADER

T = TypeVar("T")
Location = Literal["path", "query", "header"]

WAIT_MAX_MS = 300_000  # then the client asks again, and its access is checked again

_DURATION = r"^([0-9]+(\.[0-9]+)?(ms|s|m|h|d))+$"
_DURATION_CHARS = 40


@dataclass(frozen=True, slots=True, eq=False)
class Parameter(Generic[T]):
    """A value in the path, the query or a header. `parse` raises ValueError with what the text must be."""

    name: str
    description: str
    schema: Mapping[str, Any]
    parse: Callable[[str], T]
    location: Location = "query"
    blanks: tuple[str, ...] = ()  # texts that count as no value
    is_repeatable: bool = False  # the query may have it several times

    def describe(self) -> dict[str, Any]:
        """Return the parameter as OpenAPI has it."""
        head = {"name": self.name, "in": self.location, "required": self.location == "path"}
        schema = {"type": "array", "items": self.schema} if self.is_repeatable else self.schema
        return {**head, "description": self.description, "schema": schema}


def text(name: str, description: str, form: TextForm, location: Location = "query") -> Parameter[str]:
    """Return a parameter that is a text of this form, such as `text_form(c.Start, "queue")`."""
    is_valid = form.compile().match

    def parse(given: str) -> str:
        if not is_valid(given):
            raise ValueError(form.rule)
        return given

    schema = {"type": "string", "pattern": f"^({form.pattern})$", "minLength": form.shortest, "maxLength": form.longest}
    return Parameter(name, description, schema, parse, location)


def number(name: str, description: str, form: NumberForm) -> Parameter[int]:
    """Return a parameter that is a whole number of this form."""

    def parse(given: str) -> int:
        if not re.fullmatch(r"-?[0-9]{1,19}", given) or form.why_not(int(given)):
            raise ValueError(form.rule)
        return int(given)

    return Parameter(name, description, {"type": "integer", "minimum": form.least, "maximum": form.greatest}, parse)


def duration(name: str, description: str) -> Parameter[int]:
    """Return a parameter that is a duration such as `30s`. Its value is in milliseconds."""

    def parse(given: str) -> int:
        ms = parse_duration(given) if len(given) <= _DURATION_CHARS else None
        if ms is None:
            raise ValueError(f"must be a duration with its unit, such as {FORMS}")
        return ms

    return Parameter(name, description, {"type": "string", "pattern": _DURATION, "maxLength": _DURATION_CHARS}, parse)


def flag(name: str, description: str) -> Parameter[bool]:
    """Return a parameter that is `true` or `false`."""

    def parse(given: str) -> bool:
        if given not in ("true", "false"):
            raise ValueError("must be true or false")
        return given == "true"

    return Parameter(name, description, {"type": "boolean"}, parse)


def choice(name: str, description: str, *choices: str) -> Parameter[Any]:
    """Return a parameter that is one of these texts."""

    def parse(given: str) -> str:
        if given not in choices:
            raise ValueError(f"must be {' or '.join(choices)}")
        return given

    return Parameter(name, description, {"type": "string", "enum": list(choices)}, parse)


def tag(description: str) -> Parameter[str]:
    """Return the parameter `tag`, which is repeated for several tags."""
    return replace(text("tag", description, text_form(c.Start, "tags")), is_repeatable=True)


def idempotency_key(description: str) -> Parameter[str]:
    """Return the header Idempotency-Key."""
    return text(KEY_HEADER, description, text_form(c.Start, "batch_id"), "header")


NAMESPACE = text("namespace", "The namespace, such as `default`.", text_form(c.ReadHead, "namespace"), "path")
EXECUTION_ID = text("execution_id", "The id of the execution.", text_form(c.ReadHead, "execution_id"), "path")
WAIT = duration("wait", f"How long to wait for the result, such as `30s`. More than {WAIT_MAX_MS // 60_000}m is cut.")
