"""Protection against the pages of other sites, which can make a visitor's browser send a POST without permission."""

from __future__ import annotations

from loom.errors import Forbidden
from loom_servicekit.http.headers import Headers, read_header


def refuse_other_origins(headers: Headers) -> None:
    """Raise Forbidden if a page of another origin has caused the request. Another port is another origin."""
    if not is_own_origin(headers):
        raise Forbidden(
            "a page of another origin can't send this request: send it from that page's own server. "
            "If the page is Loom's own, use HTTPS or let your proxy pass on the header Host"
        )


def is_own_origin(headers: Headers) -> bool:
    """Return False if a page of another origin has caused the request.

    Browsers only send Sec-Fetch-Site to secure origins and loopback. Other programs send neither header.
    """
    if (site := read_header(headers, b"sec-fetch-site")) is not None:
        return site in (b"same-origin", b"none")
    origin, host = read_header(headers, b"origin"), (read_header(headers, b"host") or b"").lower()
    return origin is None or origin.lower() in (b"http://" + host, b"https://" + host)
