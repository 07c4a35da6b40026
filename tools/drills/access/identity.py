"""An identity provider for tests: its public keys, and valid and invalid tokens."""

from __future__ import annotations

import base64
import hashlib
import hmac
import json
import time
from collections.abc import Callable
from typing import Any

import jwt
from cryptography.hazmat.primitives.asymmetric.ec import SECP256R1, generate_private_key
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

ISSUER, AUDIENCE = "https://id.example", "loom"
_KEY, _OTHER = generate_private_key(SECP256R1()), generate_private_key(SECP256R1())


def jwks() -> str:
    """Return the public key as an identity provider publishes it."""
    key = json.loads(jwt.algorithms.ECAlgorithm.to_jwk(_KEY.public_key()))
    return json.dumps({"keys": [{**key, "kid": "one", "alg": "ES256", "use": "sig"}]})


def token(headers: dict[str, Any] | None = None, **others: Any) -> str:
    """Return a token that is valid except for `others`. None leaves a claim out."""
    return jwt.encode(_claims(**others), _KEY, "ES256", headers={"kid": "one", **(headers or {})})


def _claims(**others: Any) -> dict[str, Any]:
    right = {"iss": ISSUER, "aud": AUDIENCE, "sub": "grace", "exp": time.time() + 600, "scope": "loom:read:orders"}
    return {name: value for name, value in {**right, **others}.items() if value is not None}


def _signed_with_the_public_key() -> str:
    """Sign a token with the public key as if it were a shared secret, which is a classic attack."""
    public = _KEY.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)
    parts = [json.dumps(part).encode() for part in ({"alg": "HS256", "typ": "JWT", "kid": "one"}, _claims())]
    head, body = (base64.urlsafe_b64encode(part).rstrip(b"=") for part in parts)
    signature = hmac.new(public, head + b"." + body, hashlib.sha256).digest()
    return b".".join([head, body, base64.urlsafe_b64encode(signature).rstrip(b"=")]).decode()


WRONG: dict[str, Callable[[], str]] = {
    "another audience": lambda: token(aud="shop"),
    "no audience": lambda: token(aud=None),
    "another issuer": lambda: token(iss="https://evil.example"),
    "expired": lambda: token(exp=time.time() - 60),
    "no expiry": lambda: token(exp=None),
    "no subject": lambda: token(sub=None),
    "not valid yet": lambda: token(nbf=time.time() + 3_600),
    "an unknown key": lambda: token({"kid": "two"}),
    "no key id": lambda: jwt.encode(_claims(), _KEY, "ES256"),
    "signed by another": lambda: jwt.encode(_claims(), _OTHER, "ES256", headers={"kid": "one"}),
    "alg none": lambda: jwt.encode(_claims(), "", "none", headers={"kid": "one"}),
    "alg HS256 with the public key": _signed_with_the_public_key,
    "no token": lambda: "a.b",
}
"""Each token has only the fault in its name."""
