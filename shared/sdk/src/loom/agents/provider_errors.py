"""The meaning of a provider's error for the next attempt, and for the bill. The exception keeps its class."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from loom.worker.retry import ask_for_pause, give_up

_PASSING = frozenset({408, 409, 425, 429, 499})  # the statuses below 500 that a later attempt may not get
_CUT_OFF = frozenset({408, 499})  # the model may have begun
_OVERLOADED = frozenset({503, 529})
_CAUSES_MAX = 5


def advise_retry(error: BaseException) -> None:
    """End the attempts if the request can't succeed, and otherwise wait for as long as the provider asks.

    A group has the errors of several models, of which the next attempt needs only one.
    """
    passing = [failure for failure in _list_failures(error) if not failure.is_lasting]
    if not passing:
        give_up(error)
    elif all(failure.retry_after for failure in passing):
        ask_for_pause(error, [failure.retry_after for failure in passing])


def is_free(error: BaseException) -> bool:
    """Return whether the provider has turned the request away. After any other error, it may bill the request."""
    return all(is_free_status(failure.status) and not failure.is_in_stream for failure in _list_failures(error))


def is_free_status(status: int) -> bool:
    """Return the same for the status of a response."""
    return (status // 100 == 4 and status not in _CUT_OFF) or status in _OVERLOADED


def describe_break() -> ConnectionError:
    """Return the error for a stream without its last event. Clients would return half of the answer."""
    return ConnectionError("the provider's stream ended before its response was complete")


@dataclass(frozen=True, slots=True)
class _Failure:
    status: int = 0
    retry_after: str = ""
    is_in_stream: bool = False

    @property
    def is_lasting(self) -> bool:
        return self.status // 100 == 4 and self.status not in _PASSING


def _list_failures(error: BaseException, causes: int = _CAUSES_MAX) -> list[_Failure]:
    """Frameworks raise errors of their own from those of the clients."""
    if isinstance(error, BaseExceptionGroup):
        return [failure for each in error.exceptions for failure in _list_failures(each, causes)]
    for holder in (getattr(error, "response", None), error):
        if isinstance(status := getattr(holder, "status_code", None), int):
            headers = getattr(holder, "headers", None)
            retry_after = headers.get("retry-after", "") if isinstance(headers, Mapping) else ""
            return [_Failure(status, retry_after, getattr(error, "in_stream", False))]
    return _list_failures(error.__cause__, causes - 1) if error.__cause__ is not None and causes else [_Failure()]
