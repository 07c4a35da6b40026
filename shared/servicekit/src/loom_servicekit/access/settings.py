"""Settings of access control, from variables that begin with `LOOM_ACCESS_`."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import Annotated

from pydantic import Field

from loom.variables import is_loopback
from loom_servicekit.access.claims import PersonalClaims, parse_group_scopes

_HOW_TO_FIX = "set LOOM_ACCESS_KEYS to a file that `loom key create` wrote, or LOOM_ACCESS_JWKS for tokens"


class _Unchosen(str):
    """A default that differs from the same text in a variable."""


_UNCHOSEN_CLAIM: str = _Unchosen("sub")


@dataclass(frozen=True, slots=True, kw_only=True)
class AccessSettings:
    """The keys and tokens that a service accepts."""

    keys: Path | None = None
    """File of API keys."""
    jwks: str | None = None
    """File or https URL with the public keys of an identity provider (JWKS)."""
    issuer: str | None = None
    """Issuer of the identity provider's tokens (`iss`)."""
    audience: str | None = None
    """Audience of the identity provider's tokens (`aud`), or several with commas between them."""
    id_claim: str = _UNCHOSEN_CLAIM
    """Claim that is the same in all tokens of a person, such as `oid`. A token without the claim can't decide. With
    several audiences, you must set it."""
    name_claim: str | None = None
    """Claim with a person's readable name, such as `email`."""
    groups_claim: str | None = None
    """Claim with a person's groups, such as `groups` or the nested `realm_access.roles`."""
    group_scopes: str | None = None
    """Scopes of each group's members, as JSON: `{"finance": "read,decide:orders"}`."""
    rate: Annotated[int, Field(ge=1)] = 2_000
    """Requests per second that one process accepts from a caller."""

    def __post_init__(self) -> None:
        if self.jwks and not (self.issuer and self.audience):
            raise ValueError("LOOM_ACCESS_JWKS: set LOOM_ACCESS_ISSUER and LOOM_ACCESS_AUDIENCE, too")
        if self.jwks and self.jwks.startswith("http://"):
            raise ValueError("LOOM_ACCESS_JWKS: use https:// or the path of a file")
        if self.jwks and "," in (self.audience or "") and self.id_claim is _UNCHOSEN_CLAIM:
            raise ValueError(
                "LOOM_ACCESS_ID_CLAIM: some providers give a person another `sub` for each audience, who could then "
                "approve their own request: name a claim that stays the same, such as `oid`, or else `sub`"
            )
        if self.personal_claims.scopes and not self.groups_claim:
            raise ValueError("LOOM_ACCESS_GROUP_SCOPES: set LOOM_ACCESS_GROUPS_CLAIM, too")

    @property
    def personal_claims(self) -> PersonalClaims:
        try:
            return PersonalClaims(
                self.name_claim, self.groups_claim, parse_group_scopes(self.group_scopes), self.id_claim
            )
        except ValueError as error:
            raise ValueError(f"LOOM_ACCESS_GROUP_SCOPES: {error}") from None

    @property
    def is_on(self) -> bool:
        return self.keys is not None or self.jwks is not None


def why_closed(access: AccessSettings, host: str, *, dev: bool) -> str | None:
    """Return why a process may not serve at `host`, or None if it may.

    Access control may be off only on loopback, for development.
    """
    if access.is_on or (dev and is_loopback(host)):
        return None
    if is_loopback(host):
        return f"access control has no keys: {_HOW_TO_FIX}; LOOM_DEV=1 turns access control off on loopback"
    return f"other machines can reach {host}, so access control is required: {_HOW_TO_FIX}"
