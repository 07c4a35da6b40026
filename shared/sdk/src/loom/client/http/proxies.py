"""Explanations of error responses that don't come from Loom, but from a proxy in front of it."""

from __future__ import annotations

import re

from loom.client.http.transport import Request, Response

BODY_ADVICE = (
    "let it accept bodies of 16 MiB (nginx: `client_max_body_size 16m`, ingress-nginx: `proxy-body-size: 16m`)"
)
LOCATION_CHARS = 200
LOGIN_ADVICE = "put its user and password into LOOM_PROXY, as in http://USER:PASSWORD@HOST:PORT, or correct them"
SLASH_ADVICE = "let it pass %2F unchanged (Envoy Gateway: `escapedSlashesAction: KeepUnchanged`)"
_OWN_431 = b"the request's URL and headers have more than "  # the only error of Loom's that is plain text
TIMEOUT_ADVICE = "let it wait 15 s or longer (nginx: `proxy_read_timeout`)"


def explain_status(server: str, request: Request, response: Response) -> str:
    """Return who responded with which status, and what to do. `server`: the host and port of the request."""
    if response.status == 431 and response.body.startswith(_OWN_431):
        return f"Loom at {server} responded with status 431, because {response.body[:200].decode(errors='replace')}"
    name = f" ({response.server[:40]})" if response.server else ""
    place = "before" if response.status == 407 else "at"  # only a proxy with an address of its own asks for that login
    return f"a proxy{name} {place} {server} responded with status {response.status}{_advise(request, response)}"


def _advise(request: Request, response: Response) -> str:
    match response.status:
        case 413:
            return f" to a request of {len(request.body or b''):,} bytes: {BODY_ADVICE}"
        case 504:
            return f", because it stopped waiting for Loom: check that the service runs, and {TIMEOUT_ADVICE}"
        case 502 | 503:
            return ", because it can't reach Loom: check that the service runs and is ready"
        case 301 | 302 | 303 | 307 | 308:
            return _explain_redirect(request.url, response.location)
        case 407:
            return f": {LOGIN_ADVICE}"
        case 401 | 403:
            return ": let it pass requests to /v1 with their header Authorization"
        case 400 if request.url.startswith("http://"):
            return ": if this port has TLS, use https:// in the URL; otherwise look for the reason in its log"
        case 404 | 405:
            return ": check that the URL, with its port and path prefix, leads to Loom"
        case _:
            return ": look for the reason in its log"


def _explain_redirect(url: str, location: str) -> str:
    """Name the target without its query and user, which a login may fill with secrets."""
    target = re.sub(r"(?<=//)[^/]*@|[?#].*|[^ -~]", "", location)[:LOCATION_CHARS]
    is_unescaped = "%2F" in url.partition("?")[0] and "/v1/" in target and "%2F" not in target.upper()
    fix = SLASH_ADVICE if is_unescaped else "check `https://` in the URL, and exempt /v1 from a proxy's login"
    return f", a redirect{target and f' to {target}'}, and Loom follows no redirects: {fix}"
