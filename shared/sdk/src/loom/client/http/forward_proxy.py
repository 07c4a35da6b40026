"""The proxy in LOOM_PROXY, through which a process reaches other machines."""

from __future__ import annotations

import os
from contextlib import suppress
from ipaddress import ip_address, ip_network
from urllib.request import getproxies_environment, proxy_bypass_environment  # type: ignore[attr-defined]

from yarl import URL

from loom.client.http.proxies import LOGIN_ADVICE
from loom.errors import Invalid
from loom.variables import Variables, check_url, is_loopback

_IGNORED = ("HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "http_proxy", "ALL_PROXY", "all_proxy")
"""Variables of other programs. Workers have them for their steps, and must still reach Loom directly."""


def read_proxy() -> URL | None:
    """Return the proxy in LOOM_PROXY or its file, or None without one. Raises Invalid, which quotes no password."""
    variables = Variables(os.environ)
    text = variables.read("LOOM_PROXY")
    if variables.faults:
        raise Invalid(variables.faults[0])
    if not text:
        return None
    try:
        return URL(check_url(text))
    except ValueError:
        raise Invalid(
            "LOOM_PROXY isn't the URL of a proxy: use the form http://HOST:PORT, "
            "and percent-encode special characters in a password"
        ) from None


def is_direct(url: URL) -> bool:
    """Return whether requests to this URL go past any proxy."""
    if is_loopback(url.host or ""):
        # The proxy would look for `loom dev` on its own machine.
        return True
    return proxy_bypass_environment(f"{url.host}:{url.port}") or _is_in_direct_range(url.host or "")  # NO_PROXY


def _is_in_direct_range(host: str) -> bool:
    """Return whether the host is an address in a range of NO_PROXY, such as 10.0.0.0/8. Names aren't looked up."""
    for entry in getproxies_environment().get("no", "").split(","):
        with suppress(ValueError):  # the host or the entry is a name
            if ip_address(host) in ip_network(entry.strip(), strict=False):
                return True
    return False


def advise_proxy(url: URL) -> str:
    """Return the end of a message about a failed direct connection. Empty if nothing suggests that it needs a proxy."""
    ignored = [name for name in _IGNORED if os.environ.get(name)]
    if not ignored or is_direct(url):
        return ""
    return f"; Loom ignores {ignored[0]}, so set LOOM_PROXY if the server is behind that proxy"


def explain_refusal(proxy: URL, status: int) -> str:
    """Return why the proxy has opened no tunnel, and what to do."""
    if status == 407:
        fix = LOGIN_ADVICE
    else:
        fix = "check that it may connect to this host and port, and that the server runs"
    return f"the proxy at {proxy.host}:{proxy.port} responded with status {status}: {fix}"


def explain_silence(proxy: URL, why: str) -> str:
    """Return the message for a connection to the proxy, or through it, that has failed."""
    return (
        f"the connection through the proxy at {proxy.host}:{proxy.port} failed ({why}): "
        "check LOOM_PROXY, or add the server's host to NO_PROXY"
    )
