"""How each provider signs a delivery. Nothing here reads a clock, and no error quotes a secret or a signature."""

from __future__ import annotations

import hashlib
import hmac
import re
from base64 import b64decode, b64encode
from collections.abc import Callable, Iterable, Mapping, Sequence, Set
from contextlib import suppress
from dataclasses import dataclass

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

from loom.errors import Unauthenticated
from loom_servicekit.http.headers import Headers, list_headers

TOLERANCE_S = 300  # as in the providers' own libraries; each retry is signed with a new time
PUBLIC_SIGNATURES_MAX = 4  # the check of each reads the whole body

Key = bytes | Ed25519PublicKey

_TIME = re.compile(rb"[0-9]{1,12}")
_TIME_IN_ID = re.compile(rb"\.[0-9]{10,12}(\.|$)")


@dataclass(frozen=True, slots=True)
class Signed:
    """What a valid signature covers besides the body: the delivery's `id`, and the time of this attempt."""

    id: bytes | None = None
    at_s: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Provider:
    """A way to sign and send.

    - `read_key` returns the key for a secret, or raises ValueError. `verify` raises Unauthenticated.
    - `id_member` is the member of the body that stays the same in all attempts at a delivery.
    - `form_field` is the field in which a form has the JSON. `pings` are the members of each test of the connection.
    - `echo_member` is the member that a ping wants back. `shows_responses`: users would see a response's body.
    """

    read_key: Callable[[str], Key] = str.encode
    verify: Callable[[Sequence[Key], Headers, bytes], Signed]
    id_member: str | None = None
    form_field: str | None = None
    pings: tuple[Set[str], ...] = ()
    echo_member: str | None = None
    shows_responses: bool = False

    @property
    def members(self) -> frozenset[str]:
        """The members of a body that Loom reads."""
        return frozenset(filter(None, [self.id_member])).union(*self.pings)

    def identify(self, signed: Signed, body: bytes, members: Mapping[str, bytes]) -> str | None:
        """Return a digest that is the same in all attempts at a delivery, or None for a ping."""
        if any(ping <= members.keys() for ping in self.pings):
            return None
        id = members.get(self.id_member or "", b"")
        return hashlib.sha256(signed.id or (id if id.startswith(b'"') else body)).hexdigest()


def check_time(signed: Signed, now_s: float) -> None:
    """Raise Unauthenticated if the signed time is too far from now, because somebody may have recorded the request."""
    if signed.at_s is not None and abs(now_s - signed.at_s) > TOLERANCE_S:
        distance = f"{abs(now_s - signed.at_s):.0f} s {'ago' if signed.at_s < now_s else 'in the future'}"
        raise Unauthenticated(
            f"the request was signed {distance}, and may be off by {TOLERANCE_S} s: "
            "sign each attempt anew, and check the clocks of the sender and the event store"
        )


def _verify_github(keys: Sequence[Key], headers: Headers, body: bytes) -> Signed:
    given = re.findall(rb"sha256=(\w+)", _require(headers, "X-Hub-Signature-256"))
    if not _has_match(given, (mac.hex().encode() for mac in _list_macs(keys, body))):
        raise _explain_mismatch()
    return Signed()


def _verify_stripe(keys: Sequence[Key], headers: Headers, body: bytes) -> Signed:
    """While a secret is rolled, the header has a `v1` for each. Test events also have a `v0`, which proves nothing."""
    parts = [part.strip().partition(b"=") for part in _require(headers, "Stripe-Signature").split(b",")]
    time = _check_digits(next((text for name, _, text in parts if name == b"t"), b""))
    given = [text for name, _, text in parts if name == b"v1"]
    if not _has_match(given, (mac.hex().encode() for mac in _list_macs(keys, time + b"." + body))):
        raise _explain_mismatch()
    return Signed(at_s=int(time))


def _verify_slack(keys: Sequence[Key], headers: Headers, body: bytes) -> Signed:
    given = re.findall(rb"v0=(\w+)", _require(headers, "X-Slack-Signature"))
    time = _check_digits(_require(headers, "X-Slack-Request-Timestamp"))
    if not _has_match(given, (mac.hex().encode() for mac in _list_macs(keys, b"v0:%s:%s" % (time, body)))):
        raise _explain_mismatch()
    return Signed(at_s=int(time))


def _verify_standard(keys: Sequence[Key], headers: Headers, body: bytes) -> Signed:
    """Providers that send through Svix have the same headers with its name."""
    prefix = "svix" if list_headers(headers, b"svix-id") and not list_headers(headers, b"webhook-id") else "webhook"
    id, time, given = (_require(headers, f"{prefix}-{name}") for name in ("id", "timestamp", "signature"))
    if _TIME_IN_ID.search(id):  # the same signed bytes could be split into another id, time and body
        raise Unauthenticated(f"the header {prefix}-id has a time after a dot: use ids without dots")
    content = b".".join((id, _check_digits(time), body))
    shared, public = (re.findall(rb"\b%s,([\w+/=]+)" % version, given) for version in (b"v1", b"v1a"))
    if not _has_match(shared, map(b64encode, _list_macs(keys, content))) and not _is_signed(keys, public, content):
        raise _explain_mismatch()
    return Signed(id=id, at_s=int(time))


def _read_standard_key(secret: str) -> Key:
    with suppress(ValueError):
        if secret.startswith("whpk_"):
            return Ed25519PublicKey.from_public_bytes(_decode(secret.removeprefix("whpk_")))
        if key := _decode(secret.removeprefix("whsec_")):
            return key
    raise ValueError("must be whsec_ or whpk_ followed by base64, as your provider shows it")


def _decode(text: str) -> bytes:
    text = text.rstrip("=")
    return b64decode(text + "=" * (-len(text) % 4), validate=True)


def _require(headers: Headers, name: str) -> bytes:
    if value := b",".join(list_headers(headers, name.lower().encode())):
        return value
    raise Unauthenticated(f"the header {name} is missing: set a secret at the provider, and check the `provider` here")


def _check_digits(time: bytes) -> bytes:
    if not _TIME.fullmatch(time):
        raise Unauthenticated("the signature has no valid time: send whole seconds since 1970")
    return time


def _list_macs(keys: Iterable[Key], content: bytes) -> list[bytes]:
    return [hmac.digest(key, content, "sha256") for key in keys if isinstance(key, bytes)]


def _has_match(given: Sequence[bytes], right: Iterable[bytes]) -> bool:
    return any(hmac.compare_digest(one, other) for one in right for other in given)


def _is_signed(keys: Iterable[Key], given: Sequence[bytes], content: bytes) -> bool:
    for key in (key for key in keys if not isinstance(key, bytes)):
        for signature in given[:PUBLIC_SIGNATURES_MAX]:
            with suppress(InvalidSignature, ValueError):
                key.verify(_decode(signature.decode()), content)
                return True
    return False


def _explain_mismatch() -> Unauthenticated:
    return Unauthenticated(
        "no signature fits the body: use the same secret here and at the provider, and let no proxy change the body"
    )


PROVIDERS = {
    "standard": Provider(read_key=_read_standard_key, verify=_verify_standard),
    "github": Provider(verify=_verify_github, form_field="payload", pings=({"zen", "hook_id"},)),
    "stripe": Provider(verify=_verify_stripe, id_member="id"),
    "slack": Provider(
        verify=_verify_slack,
        id_member="event_id",
        form_field="payload",
        pings=({"type", "challenge"}, {"ssl_check"}),
        echo_member="challenge",
        shows_responses=True,
    ),
}
