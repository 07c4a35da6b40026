"""New connections to Postgres, and the cause and fix of each refusal.

The messages of the driver and the server quote the URL, so none of them is passed on, not even as an error's cause.
"""

from __future__ import annotations

import errno
import logging
import re
import socket
import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache, lru_cache, partial
from typing import Any, cast

import asyncpg

from loom.errors import StoreUnavailable
from loom.threads import NoThreadError
from loom.variables import read_again
from loom_servicekit.database.hosts import Hosts
from loom_servicekit.database.probes import COMMAND_GONE_MS, start_probes
from loom_servicekit.database.tables import read_statements
from loom_servicekit.database.urls import ENCODE, InvalidUrl, Target, check_url, parse_url, replace_login

log = logging.getLogger(__name__)

FAULTS = (OSError, TimeoutError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError)
"""The errors of the driver. It raises the last one if a connection is lost between two messages."""

_CONNECT_FAULTS = (*FAULTS, ValueError, OverflowError)
_NO_FILE = FileNotFoundError | PermissionError | IsADirectoryError
_OF_ROLES = ("22023", "42501", "42704")  # the SQLSTATEs of a role that is unknown or not granted
_SQL = read_statements(__package__, "loom")
URLS_MAX = 64  # the URLs whose last login a process remembers

NO_ROLE = "the login can't take the role in `assume_role`: create that role, and grant it to the login"
MIXED_UP = "a pooler in transaction mode mixes up prepared statements: set LOOM_DB_POOLER=transaction"
UNREACHABLE = "the database can't be reached"
NO_RESPONSE = f"{UNREACHABLE} (no response in time): check the URL's host and port, and any firewall"

_PASSWORD = f"the database rejected the role or its password: check that the role exists and has one, and {ENCODE}"
_DATABASE = "the server has no database of this name: create it, or correct the URL"
_ROLE = "the server has no role of this name: correct the URL, or run `loom migrate`, which creates the services' role"
_LOGIN = "the database doesn't let this role log in: check that it has LOGIN, and any client certificate that it needs"
_POOLER_FULL = "the database's pooler has no free connection: raise its limit, in PgBouncer max_client_conn"
_BY_WORDS = {
    "pg_hba.conf": (
        "the server's pg_hba.conf doesn't admit this connection: allow this role, database and client address there "
        "or in your provider's firewall; if it only admits TLS, add sslmode=require to the URL"
    ),
    "password authentication failed": _PASSWORD,
    "SASL authentication failed": _PASSWORD,
    "no more connections allowed": _POOLER_FULL,
    "no such database": _DATABASE,
    "no such user": _ROLE,
    "rejected SSL upgrade": "the URL requires TLS, but the server doesn't offer it: turn `ssl` on, or change sslmode",
    "root certificate file": "the URL's sslmode needs CA certificates: add sslrootcert=FILE, or sslrootcert=system",
}
"""Refusals that have no SQLSTATE of their own. PgBouncer sends 08P01 for all of them."""

_BY_STATE = {
    "26000": MIXED_UP,
    "28P01": _PASSWORD,
    "3D000": _DATABASE,
    "42501": "this role may not connect to the database: run `loom migrate --application ROLE`, or grant it CONNECT",
    "42P05": MIXED_UP,
    "53300": "the database has no free connection: raise max_connections or the role's limit, or use a pooler",
    "57P03": "the database is starting, stopping or recovering: wait for it",
}


class ParameterRefused(StoreUnavailable):
    """A pooler doesn't accept one of the settings that the connection asks for."""


class ServerFull(StoreUnavailable):
    """The server, the database, the role or a pooler has reached its limit of connections."""


async def connect(url: str, *, gone_ms: int = COMMAND_GONE_MS, **options: Any) -> asyncpg.Connection[asyncpg.Record]:
    """Open a connection, with the driver's `options`. Raises StoreUnavailable.

    If the URL came from a file, the login is the one that the file has now. Both ends give the connection up after
    `gone_ms` without a packet from the other.
    """
    target = _read_target(url)
    with _explaining(target):
        connection = await _recall_logins(url).connect(target, options)
        try:
            await start_probes(connection, target.gone_ms or gone_ms, is_of_url=target.gone_ms is not None)
            if target.role is not None:
                await _assume_role(connection, target.role)
        except BaseException:
            connection.terminate()
            raise
    return connection


async def log_in(url: str, **options: Any) -> asyncpg.Connection[asyncpg.Record]:
    """Open a connection as `connect` does, but without its statements, for a short look. Raises StoreUnavailable."""
    target = _read_target(url)
    with _explaining(target):
        return await _recall_logins(url).connect(target, options)


def _read_target(url: str) -> Target:
    try:
        return _read_current_target(url)
    except InvalidUrl as error:
        raise StoreUnavailable(str(error)) from None


@contextmanager
def _explaining(target: Target) -> Iterator[None]:
    """Turn the driver's errors in this block into StoreUnavailable, with their cause and fix."""
    try:
        yield
    except asyncpg.TooManyConnectionsError as error:
        raise ServerFull(_explain(error, target)) from None
    except _CONNECT_FAULTS as error:
        reason = _explain(error, target)
        if reason == _POOLER_FULL:
            raise ServerFull(reason) from None
        if _is_of_parameter(str(error)):
            raise ParameterRefused(reason) from None
        raise StoreUnavailable(reason, unreachable=reason.startswith(UNREACHABLE) or None) from None


def _is_of_parameter(text: str) -> bool:
    """Return whether this is how PgBouncer or RDS Proxy refuses a setting."""
    return "startup parameter" in text or ("RDS Proxy" in text and "option" in text)


async def _assume_role(connection: asyncpg.Connection[asyncpg.Record], role: str) -> None:
    try:
        await connection.execute(_SQL["assume_role"].text, role)
    except asyncpg.PostgresError as error:
        if error.sqlstate in _OF_ROLES:
            raise StoreUnavailable(NO_ROLE) from None
        raise


def _read_current_target(url: str) -> Target:
    """Return the parsed URL with the login that its file has now. The host stays, or the data could split."""
    current = parse_url(read_again(url, check_url))
    renewed = replace_login(parse_url(url), current)
    if renewed != current:
        _warn_of_other_location()
    return renewed


class _Logins:
    """The last login that a server has accepted.

    It is tried if the newest login fails, because a rotation can't change the files and the server in one moment.
    """

    def __init__(self) -> None:
        self._target: Target | None = None
        self._tls: ssl.SSLContext | None = None
        self._refusal = ""
        self._hosts = Hosts()

    async def connect(self, target: Target, options: dict[str, Any]) -> asyncpg.Connection[asyncpg.Record]:
        open_with = partial(self._hosts.open, timeout=target.connect_s, **options)
        try:
            connection = await open_with(target)
        except _CONNECT_FAULTS as error:
            if self._target is None or not (_is_refused_login(error) or _is_of_files(error)):
                raise
            self._warn(_explain(error, target))
            if _is_of_files(error):
                return await open_with(self._target, ssl=self._tls)
            if self._target == target:
                raise
            return await open_with(self._target)
        self._target = target
        self._tls = cast(Any, connection)._params.ssl
        self._refusal = ""
        return connection

    def _warn(self, refusal: str) -> None:
        """Log each new cause. The first failure that a background logs is mostly the lost connection before it."""
        if refusal != self._refusal:
            log.warning("a new login to Postgres failed, so Loom tries the last one that worked: %s", refusal)
        self._refusal = refusal


@lru_cache(maxsize=URLS_MAX)
def _recall_logins(url: str) -> _Logins:
    return _Logins()


def _is_refused_login(error: Exception) -> bool:
    state = getattr(error, "sqlstate", None) or ""
    return state.startswith("28") or _explain_by_words(error) in (_PASSWORD, _ROLE)


def _is_of_files(error: Exception) -> bool:
    """Return whether TLS lacks a valid file. A server that the current authority hasn't signed stays untrusted."""
    return isinstance(error, ssl.SSLError | _NO_FILE) and not isinstance(error, ssl.SSLCertVerificationError)


@cache  # once in each process
def _warn_of_other_location() -> None:
    log.warning("the file of the database's URL has changed in more than its login: restart to apply the rest")


def _explain_by_words(error: Exception) -> str | None:
    return next((reason for words, reason in _BY_WORDS.items() if words in str(error)), None)


def _explain(error: Exception, target: Target) -> str:
    if known := _explain_by_words(error):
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
    return f"{UNREACHABLE} ({type(error).__name__}): check that the URL's host and port are its own"


def _explain_refusal(state: str, text: str, target: Target) -> str:
    if state in _BY_STATE:
        return _BY_STATE[state]
    if state == "28000":
        return _ROLE if "does not exist" in text else _LOGIN
    if state in ("22023", "42704", "55P02") or _is_of_parameter(text):
        name = next((name for name in target.names if name in re.findall(r"\w+(?:\.\w+)*", text)), None)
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
        case _ if isinstance(error, _NO_FILE):
            return "a file of the database's URL can't be opened: check sslrootcert, sslcert, sslkey or the socket"
        case socket.gaierror():
            return f"{UNREACHABLE} (its host name isn't known): check the URL's host, and DNS"
        case TimeoutError():
            return NO_RESPONSE
        case NoThreadError():
            return f"{UNREACHABLE} (no thread is free to look up its host name): raise the limit on processes"
    why = errno.errorcode.get(error.errno or 0, "the connection failed")
    return f"{UNREACHABLE} ({why}): check that it runs, and the URL's host and port"
