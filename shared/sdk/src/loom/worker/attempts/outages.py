"""The errors that show an outage, and what they prove about the call.

Libraries share no base class for such errors, and Loom imports none of them. So names and statuses decide.
"""

from __future__ import annotations

import re
from enum import StrEnum
from typing import Any

_CAUSES_MAX = 8  # of one error; a chain can also be a circle


class Outage(StrEnum):
    """The proof that an error gives. Event logs store these values."""

    UNCONNECTED = "unconnected"  # nothing was sent
    DECLINED = "later"  # the service has turned the request away, and asks for another try
    UNANSWERED = "unanswered"  # the request may have had its effect


UNCONNECTED_CLASSES = frozenset(
    {"ConnectionRefusedError", "gaierror"}
    | {"ConnectError", "ConnectTimeout", "PoolTimeout"}  # of httpx
    | {"ClientConnectorError", "ConnectionTimeoutError"}  # of aiohttp
    | {"EndpointConnectionError", "ConnectTimeoutError"}  # of botocore; urllib3 derives its own from the second
)
"""The classes of errors that occur before a client has sent anything."""

OVERLOADED = frozenset({503, 529})

_UNCONNECTED_TEXT = re.compile(
    r"Connect call failed"  # asyncio, for a host with several addresses
    r"|^Error .*connecting to |^Timeout connecting to server"  # redis
    r"|^connection (failed|is bad|timeout expired|to server (at|on) )"  # psycopg
    r"|^(could not translate|failed to resolve) host"
)
_OF_CONNECTIONS = frozenset({"OSError", "OperationalError", "RedisError"})
"""The classes whose text may tell that no connection was made. In any other, it may quote an earlier error."""

_DECLINED_CLASSES = frozenset({"RetryAfter", "BusyLoadingError"})
_UNANSWERED_CLASSES = frozenset(
    {"TimeoutError", "ConnectionError"}  # of Python, requests, botocore and redis
    | {"Timeout", "ChunkedEncodingError", "ProtocolError"}  # of requests and urllib3
    | {"TimeoutException", "NetworkError"}  # of httpx
    | {"ClientConnectionError", "ClientPayloadError"}  # of aiohttp
    | {"HTTPClientError", "SMTPServerDisconnected"}  # of botocore and smtplib
)

_THROTTLED = re.compile(r"Throttl|TooManyRequests|ThroughputExceeded|RequestLimitExceeded")
"""The codes with which AWS asks for a later try. Most of them come with the status 400."""

_SQLSTATES = {
    "08001": Outage.UNCONNECTED,
    "08004": Outage.UNCONNECTED,
    "53300": Outage.UNCONNECTED,  # too many connections
    "57P03": Outage.UNCONNECTED,  # the server is starting
    "08003": Outage.UNANSWERED,
    "08006": Outage.UNANSWERED,
    "57P01": Outage.UNANSWERED,  # the server was shut down
    "57P02": Outage.UNANSWERED,
}


def judge_outage(error: BaseException, causes: int = _CAUSES_MAX) -> Outage | None:
    """Return what the error proves about an outage, or None if it shows none."""
    if isinstance(error, BaseExceptionGroup):
        # A sibling of the failed tasks may have succeeded.
        is_outage = all(judge_outage(each, causes) for each in error.exceptions)
        return Outage.UNANSWERED if is_outage else None

    names = {cls.__name__ for cls in type(error).__mro__}
    if names & UNCONNECTED_CLASSES:
        return Outage.UNCONNECTED
    if names & _DECLINED_CLASSES:
        return Outage.DECLINED

    # The service has responded. An earlier error in the chain was about another call.
    status, _ = read_response(error)
    if status >= 400:
        return _judge_status(error, status)
    if names & {"SMTPResponseException", "SMTPRecipientsRefused"}:
        return _judge_smtp(error)
    if sqlstate := getattr(error, "sqlstate", None) or getattr(error, "pgcode", None):
        return _SQLSTATES.get(str(sqlstate))

    if names & _OF_CONNECTIONS and error.args and _UNCONNECTED_TEXT.search(_read_text(error)):
        return Outage.UNCONNECTED
    wrapped = _locate_wrapped(error)
    if wrapped is not None and causes > 0 and (outage := judge_outage(wrapped, causes - 1)):
        return outage
    is_of_psycopg = "OperationalError" in names and type(error).__module__.startswith("psycopg")
    if is_of_psycopg or names & _UNANSWERED_CLASSES:
        return Outage.UNANSWERED
    return None


def read_response(error: Any) -> tuple[int, object]:
    """Return the HTTP status and the headers of the response that the error is about, or 0 and None."""
    match response := getattr(error, "response", None):
        case {"ResponseMetadata": {"HTTPStatusCode": int(status), **others}}:  # botocore
            return status, others.get("HTTPHeaders")
    for holder in (response, error):
        for name in ("status_code", "status", "http_status"):
            if isinstance(found := getattr(holder, name, None), int):
                return found, getattr(holder, "headers", None)
    return 0, None


def _judge_status(error: Any, status: int) -> Outage | None:
    match getattr(error, "response", None):
        case {"Error": {"Code": str(code)}} if _THROTTLED.search(code):
            return Outage.DECLINED
    if status == 429 or status in OVERLOADED:
        return Outage.DECLINED
    if status == 408 or status >= 500:
        return Outage.UNANSWERED
    return None


def _judge_smtp(error: Any) -> Outage | None:
    """In SMTP, the codes from 400 to 499 ask for a later try."""
    if hasattr(error, "recipients"):
        codes = [code for code, _ in error.recipients.values()]
    else:
        codes = [error.smtp_code]
    if not all(400 <= code < 500 for code in codes):
        return None
    if type(error).__name__ == "SMTPResponseException":
        # This is the response to QUIT, so the mail has been sent.
        return Outage.UNANSWERED
    return Outage.DECLINED


def _read_text(error: BaseException) -> str:
    """Return the message without calling the error's own code."""
    return next((each for each in error.args if isinstance(each, str)), "")


def _locate_wrapped(error: BaseException) -> BaseException | None:
    """Return the error that this one stands for, or None.

    `__context__` doesn't count. A decline that is raised inside `except ConnectionError` has the outage there, too.
    """
    if error.__cause__ is not None:
        return error.__cause__
    # requests and urllib pass the error as an argument.
    return next((each for each in error.args if isinstance(each, BaseException)), None)
