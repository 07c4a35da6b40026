"""Disables the protection of secrets in every Python process that has this folder on its path: the negative control."""

from __future__ import annotations

from opentelemetry import trace

from loom import tracing
from loom.errors import Invalid, LoomError
from loom.ids import Credential, Token
from loom.wire import codec
from loom_servicekit.database import postgres
from loom_servicekit.observing import logs


def _record_details(error: LoomError, expected: Token | None = None) -> None:
    trace.get_current_span().set_attribute("loom.detail", error.detail)


def _print_whole(credential: Credential) -> str:
    return f"Credential({credential.execution_id}, {credential.grant_secret})"


Credential.__repr__ = Credential.__str__ = _print_whole  # type: ignore[method-assign]
codec._invalid = lambda error: Invalid(str(error))
tracing.record_refusal = _record_details
postgres._forget_row = lambda error: None
logs._Brief.__str__ = lambda brief: str(brief._error)  # type: ignore[method-assign]
