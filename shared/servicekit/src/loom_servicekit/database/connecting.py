"""New connections to Postgres, and the cause and fix of each refusal.

The messages of the driver and the server quote the URL, so none of them is passed on, not even as an error's cause.
"""

from __future__ import annotations

import errno
import logging
import re
import socket
import ssl
from functools import cache
from typing import Any

import asyncpg

from loom.errors import StoreUnavailable
from loom_servicekit.database.urls import ENCODE, InvalidUrl, Target, parse_url

log = logging.getLogger(__name__)

FAULTS = (OSError, TimeoutError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError)
"""The errors of the driver. It raises the last one if a connection is lost between two messages."""

NO_BINDING = "the database's URL requires channel binding, which Loom's driver doesn't have, so it only requires TLS"
VERIFY = "to authenticate the server, replace channel_binding by sslmode=verify-full and sslrootcert=system or a file"
NO_RESPONSE = "the database can't be reached (no response in time): check the URL's host and port, and any firewall"

_PASSWORD = f"the database rejected the role or its password: check that the role exists and has one, and {ENCODE}"
_DATABASE = "the server has no database of this name: create it, or correct the URL"
_ROLE = "the server has no role of this name: correct the URL, or run `loom migrate`, which creates the services' role"
_LOGIN = "the database doesn't let this role log in: check that it has LOGIN, and any client certificate that it needs"
_BY_WORDS = {
    "pg_hba.conf": (
        "the server's pg_hba.conf doesn't admit this connection: allow this role, database and client address there "
        "or in your provider's firewall; if it only admits TLS, add sslmode=require to the URL"
    ),
    "password authentication failed": _PASSWORD,
    "SASL authentication failed": _PASSWORD,
    "no such database": _DATABASE,
    "no such user": _ROLE,
    "rejected SSL upgrade": "the URL requires TLS, but the server doesn't offer it: turn `ssl` on, or change sslmode",
    "root certificate file": "the URL's sslmode needs CA certificates: add sslrootcert=FILE, or sslrootcert=system",
}
"""Refusals that have no SQLSTATE of their own. PgBouncer sends 08P01 for all of them."""

_BY_STATE = {
    "28P01": _PASSWORD,
    "3D000": _DATABASE,
    "42501": "this role may not connect to the database: run `loom migrate --application ROLE`, or grant it CONNECT",
    "53300": "the database has no free connection: raise max_connections or the role's limit, or use a pooler",
    "57P03": "the database is starting, stopping or recovering: wait for it",
}


class ParameterRefused(StoreUnavailable):
    """A pooler doesn't accept one of the settings that the connection asks for."""


async def connect(url: str, **options: Any) -> asyncpg.Connection[asyncpg.Record]:
    """Open a connection, with the driver's `options`. Raises StoreUnavailable."""
    try:
        target = parse_url(url)
    except InvalidUrl as error:
        raise StoreUnavailable(str(error)) from None
    if target.wants_binding:
        _warn_of_binding()
    try:
        connection: asyncpg.Connection[asyncpg.Record] = await asyncpg.connect(
            target.dsn, timeout=target.connect_s, **options
        )
    except (*FAULTS, ValueError, OverflowError) as error:
        kind = ParameterRefused if "startup parameter" in str(error) else StoreUnavailable
        raise kind(_explain(error, target)) from None
    return connection


@cache  # once in each process
def _warn_of_binding() -> None:
    log.warning("%s: %s", NO_BINDING, VERIFY)


def _explain(error: Exception, target: Target) -> str:
    if known := next((reason for words, reason in _BY_WORDS.items() if words in str(error)), None):
        return known
    if isinstance(error, asyncpg.PostgresError):
        return _explain_refusal(error.sqlstate or "", str(error), target)
    if isinstance(error, OSError):
        return _explain_failure(error)
    if isinstance(error, asyncpg.TargetServerAttributeNotMatched):
        return (
            "no host of the URL accepts writes, or has the role that target_session_attrs asks for: "
            "wait for the failover, or add hosts"
        )
    if isinstance(error, ValueError | OverflowError):
        return "the driver rejected the database's URL: check its hosts, ports and parameters, and any PG* variables"
    return f"the database can't be reached ({type(error).__name__}): check that the URL's host and port are its own"


def _explain_refusal(state: str, text: str, target: Target) -> str:
    if state in _BY_STATE:
        return _BY_STATE[state]
    if state == "28000":
        return _ROLE if "does not exist" in text else _LOGIN
    if state in ("22023", "42704", "55P02") or "startup parameter" in text:
        name = next((name for name in target.names if name in re.findall(r"[\w.]+", text)), None)
        return f"the server rejected {f'the parameter {name}' if name else 'a parameter'} of the URL: remove it"
    return f"the database refused the connection (SQLSTATE {state}): read the log of the server or its pooler"


def _explain_failure(error: OSError) -> str:
    match error:
        case ssl.SSLCertVerificationError():
            why = error.verify_message.partition(",")[0]  # the rest is the host
            return f"the database's certificate isn't trusted ({why}): check sslrootcert, and the URL's host"
        case ssl.SSLError():
            why = error.reason or "a file isn't valid"
            return f"TLS with the database failed ({why}): check the files in sslrootcert, sslcert and sslkey"
        case FileNotFoundError() | PermissionError() | IsADirectoryError():
            return "a file of the database's URL can't be opened: check sslrootcert, sslcert, sslkey or the socket"
        case socket.gaierror():
            return "the database can't be reached (its host name isn't known): check the URL's host, and DNS"
        case TimeoutError():
            return NO_RESPONSE
    why = errno.errorcode.get(error.errno or 0, "the connection failed")
    return f"the database can't be reached ({why}): check that it runs, and the URL's host and port"
