"""URLs of Postgres databases as providers print them, translated for the driver.

No message quotes a URL: if it is malformed, any part of it may belong to the password.
"""

from __future__ import annotations

import os
import re
import ssl
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Annotated
from urllib.parse import quote, unquote, unquote_plus

from pydantic import AfterValidator

from loom.stores import urls
from loom.variables import KEEPS_FILE

CONNECT_S = 5.0
SCHEME = f"^{urls.SCHEME.pattern}"
ENCODE = "percent-encode special characters in the password, such as # as %23, / as %2F, ? as %3F, @ as %40, % as %25"

WITHOUT_EFFECT = frozenset(
    {
        # of libpq; Loom has probes of its own
        *("keepalives", "keepalives_count", "keepalives_idle", "keepalives_interval"),
        *("fallback_application_name", "load_balance_hosts", "sslcompression", "sslsni"),
        # of Prisma, node-postgres and Supabase
        *("connection_limit", "pgbouncer", "pool_timeout", "schema", "supa", "uselibpqcompat"),
        # of SQLAlchemy and its drivers
        *("async_fallback", "prepare_threshold", "prepared_statement_cache_size", "statement_cache_size"),
    }
)
"""Parameters that are dropped. The driver sends those that it doesn't know to the server, which rejects them.

Never add one that makes a connection safer, such as `require_auth`: it must fail instead of having no effect.
"""

_HOST = r"(?:\[[^\]@/?#]+\]|[^\[\]@/?#:,\s]+)(?::[0-9]{0,5})?"
_NAME = r"(?:[^@?#]*|(?(login)[^/:?#]*|(?!)))"  # with an @ only after a login, and only if no host can follow it
_PAIR = r"[\w.]+=[^&#]*"
_URL = re.compile(
    rf"{SCHEME}(?P<login>[^@/?#]*@)?(?P<place>(?:{_HOST}(?:,{_HOST})*|:[0-9]+)?(?:/{_NAME})?)"
    rf"(?:\?(?P<query>{_PAIR}(?:&{_PAIR})*)?)?"
)
_OF_LOGIN = ("user", "password", "passfile", "sslcert", "sslkey", "sslpassword")
_MODES = ("disable", "allow", "prefer", "require", "verify-ca", "verify-full")


class InvalidUrl(ValueError):
    """The URL can't be used. The message says why, without any part of it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Target:
    """A parsed URL. `wants_binding`: it requires channel binding, which the driver doesn't have.

    `names`: those of the parameters that messages may show. `role`: the parameter `assume_role`, as Django has it.
    `gone_ms`: the parameter `tcp_user_timeout`, which a pooler would refuse if the driver sent it. `ignores_host`: the
    URL has a host before its path, which wins over its parameters `host` and `port`. For `psql`, these would win.
    """

    dsn: str = field(repr=False)
    connect_s: float
    wants_binding: bool
    names: tuple[str, ...]
    role: str | None = None
    gone_ms: int | None = None
    ignores_host: bool = False


def parse_url(url: str) -> Target:
    """Return what the driver needs to connect. Raises InvalidUrl."""
    if not re.match(SCHEME, url):
        raise InvalidUrl("not a Postgres URL: use the form postgresql://USER:PASSWORD@HOST:PORT/DATABASE")
    found = _URL.fullmatch(url)
    if found is None or _may_split_password(found):
        raise InvalidUrl(f"the database's URL can't be parsed: check its host and port, and {ENCODE}")
    given = _read_parameters(found["query"] or "")
    connect_s = _read_timeout(given.pop("connect_timeout", "0"))
    wants_binding = given.pop("channel_binding", None) == "require"
    role = unquote(given.pop("assume_role", "")) or None
    gone_ms = _read_gone_ms(given.pop("tcp_user_timeout", "0"))
    before_path = found["place"].partition("/")[0]
    ignores_host = bool(before_path and given.keys() & {"host", "port"})
    hosts = before_path or given.get("host", "")
    if "," in hosts and not os.environ.get("PGTARGETSESSIONATTRS"):
        given.setdefault("target_session_attrs", "read-write")  # or each new connection may go to a demoted primary
    query = "&".join(f"{name}={value}" for name, value in _translate_security(given, wants_binding).items())
    login = (found["login"] or "").replace("[", "%5B").replace("]", "%5D")  # or the driver takes them for IPv6
    names = () if given.keys() & {"password", "sslpassword"} else tuple(given)  # an & may have split a password
    dsn = f"postgresql://{login}{found['place']}?{query}"
    return Target(
        dsn=dsn,
        connect_s=connect_s,
        wants_binding=wants_binding,
        names=names,
        role=role,
        gone_ms=gone_ms,
        ignores_host=ignores_host,
    )


def check_url(url: str) -> str:
    """Return the URL unchanged. Raises InvalidUrl."""
    parse_url(url)
    return url


DatabaseUrl = Annotated[str, AfterValidator(check_url), KEEPS_FILE]


def replace_login(url: str, newer: str) -> str:
    """Return `url` with the user, password and client's certificates of `newer`. Both must be valid."""
    old, new = _URL.fullmatch(url), _URL.fullmatch(newer)
    assert old is not None
    assert new is not None
    pairs = [*_list_pairs(old, of_login=False), *_list_pairs(new, of_login=True)]
    return f"postgresql://{new['login'] or ''}{old['place']}?{'&'.join(pairs)}"


def split_hosts(dsn: str) -> list[str]:
    """Return the `dsn` of a `Target` once for each of its hosts, with that host alone."""
    found = _URL.match(dsn)
    assert found is not None
    hosts = found["place"].partition("/")[0]
    if hosts:
        start = found.start("place")
        return [dsn[:start] + host + dsn[start + len(hosts) :] for host in hosts.split(",")]
    given = _read_parameters(found["query"] or "")
    names, ports = given.get("host", "").split(","), given.get("port", "").split(",")
    if len(ports) == 1:
        ports *= len(names)
    if len(names) == 1 or len(ports) != len(names):  # the driver explains lists that don't fit
        return [dsn]
    address = dsn[: found.start("query")]
    each = ({**given, "host": name, "port": port} for name, port in zip(names, ports, strict=True))
    return [address + "&".join(f"{name}={value}" for name, value in pairs.items() if value) for pairs in each]


def read_wanted_role(dsn: str) -> str:
    """Return the `target_session_attrs` with which the driver connects to the `dsn` of a `Target`."""
    given = _read_parameters(dsn.partition("?")[2])
    return given.get("target_session_attrs") or os.environ.get("PGTARGETSESSIONATTRS") or "any"


def repeat_in_options(url: str, settings: Mapping[str, str]) -> dict[str, str]:
    """Return these settings, and the parameter `options`, which repeats them after the URL's own options."""
    given = _read_parameters(parse_url(url).dsn.partition("?")[2])
    options = [unquote_plus(given["options"])] if "options" in given else []
    options += ["-c " + f"{name}={value}".replace(" ", "\\ ") for name, value in settings.items()]
    return {**settings, "options": " ".join(options)}


def read_host_name(dsn: str) -> str | None:
    """Return the host name in a `dsn` from `split_hosts`. Return None for a socket, an IPv6 address or no host."""
    found = _URL.match(dsn)
    assert found is not None
    host = unquote(found["place"].partition("/")[0] or _read_parameters(found["query"] or "").get("host", ""))
    named = re.fullmatch(r"([\w.-]+)(?::[0-9]*)?", host)
    return named[1] if named else None


def _list_pairs(found: re.Match[str], *, of_login: bool) -> list[str]:
    pairs = filter(None, (found["query"] or "").split("&"))
    return [pair for pair in pairs if (pair.partition("=")[0] in _OF_LOGIN) == of_login]


def _may_split_password(found: re.Match[str]) -> bool:
    """Return whether `user:12?a=b@host` was read as a host, a port and a parameter."""
    is_bare = not found["login"] and re.fullmatch(r"[^/]+:[0-9]*", found["place"]) is not None
    return is_bare and re.search(r"(?:^|&)(?!user=|password=)[^&]*@", found["query"] or "") is not None


def _read_parameters(query: str) -> dict[str, str]:
    """Return the parameters that have a value and an effect."""
    given: dict[str, str] = {}
    for pair in query.split("&"):
        name, _, value = pair.partition("=")
        if not value or name in WITHOUT_EFFECT:
            continue
        if name in ("host", "port"):
            # SQLAlchemy encodes the commas of a list. Loom would take it for one host, and stay on a standby.
            value = re.sub("%2[Cc]", ",", value)
        if name == "host" and name in given:
            # SQLAlchemy repeats the parameter for each host. With the last one alone, a failover would be an outage.
            given[name] += f",{value}"
        else:
            given[name] = value
    return given


def _read_timeout(text: str) -> float:
    """Return the seconds of `connect_timeout`. For libpq, 0 means no limit, but Loom always has one."""
    if not re.fullmatch(r"-?[0-9]{1,9}", text):
        raise InvalidUrl("connect_timeout in the database's URL isn't valid: give a whole number of seconds")
    return int(text) if int(text) > 0 else CONNECT_S


def _read_gone_ms(text: str) -> int | None:
    """Return the milliseconds of `tcp_user_timeout`, or None for Loom's own. No value makes a URL invalid."""
    if not re.fullmatch(r"[0-9]{1,9}", text):
        return None
    return int(text) or None


def _translate_security(given: dict[str, str], wants_binding: bool) -> dict[str, str]:
    """Return the parameters with libpq's spellings replaced by the driver's. The mode of TLS is never lowered."""
    kept = dict(given)
    if kept.get("gssencmode") in ("disable", "prefer"):
        del kept["gssencmode"]
    if "ssl" in kept:
        least = _read_ssl(kept.pop("ssl"))
        kept["sslmode"] = _raise_mode(kept, least)
    if kept.get("sslrootcert", os.environ.get("PGSSLROOTCERT")) == "system":  # anyone gets a certificate from these
        kept |= {"sslrootcert": _locate_system_roots(), "sslmode": _raise_mode(kept, "verify-full")}
    if wants_binding:
        kept["sslmode"] = _raise_mode(kept, "require")
    _read_mode(kept)
    return kept


def _read_ssl(text: str) -> str:
    """Return the mode in the parameter `ssl`, which is SQLAlchemy's name for `sslmode` with asyncpg."""
    mode = "require" if text == "true" else text.replace("_", "-")
    if mode not in _MODES:
        raise InvalidUrl(f"ssl in the database's URL isn't valid: use true, or one of {', '.join(_MODES)}")
    return mode


def _raise_mode(given: dict[str, str], least: str) -> str:
    return max(_read_mode(given, default=least), least, key=_MODES.index)


def _read_mode(given: dict[str, str], default: str = "prefer") -> str:
    mode = (given.get("sslmode") or os.environ.get("PGSSLMODE") or default).replace("_", "-")
    if mode not in _MODES:
        raise InvalidUrl(f"sslmode in the database's URL, or PGSSLMODE, isn't valid: use one of {', '.join(_MODES)}")
    return mode


def _locate_system_roots() -> str:
    file: str | None = ssl.get_default_verify_paths().cafile
    if file is None:
        raise InvalidUrl("sslrootcert is `system`, but this machine has no file of CA certificates: set SSL_CERT_FILE")
    return quote(file)
