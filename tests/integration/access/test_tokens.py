"""Tokens of an identity provider, valid and invalid."""

from pathlib import Path

import pytest

from loom.wire.scopes import Scope
from loom_servicekit.access.tokens import Tokens
from tools.drills.access.identity import AUDIENCE, ISSUER, WRONG, jwks, token


@pytest.fixture
def tokens(tmp_path: Path) -> Tokens:
    """Read the provider's tokens, with its public keys in a file."""
    (tmp_path / "jwks").write_text(jwks())
    return Tokens(str(tmp_path / "jwks"), issuer=ISSUER, audience=AUDIENCE)


async def test_a_token_names_its_subject_and_scopes(tokens: Tokens) -> None:
    """Other words in the claim of scopes are ignored."""
    caller = await tokens.caller_of(token(scope="openid admin loom:read,start:orders loom:fly"))

    assert caller is not None
    assert (caller.name, caller.scope_in("orders")) == ("grace", Scope.READ | Scope.START)


@pytest.mark.parametrize("wrong", WRONG)
async def test_invalid_tokens_identify_nobody(tokens: Tokens, wrong: str) -> None:
    """Each differs from a valid token in one way only."""
    assert await tokens.caller_of(token()) is not None

    assert await tokens.caller_of(WRONG[wrong]()) is None


async def test_an_unreadable_jwks_leaves_its_earlier_keys_valid_for_a_day(tmp_path: Path) -> None:
    """After that, a key that the provider has withdrawn must not be accepted any more."""
    now = [100.0]
    file = tmp_path / "jwks"
    tokens = Tokens(str(file), issuer=ISSUER, audience=AUDIENCE, clock=lambda: now[0])
    assert await tokens.caller_of(token()) is None

    file.write_text(jwks())
    assert await tokens.caller_of(token()) is None  # looked at again only after a minute
    now[0] += 60
    assert await tokens.caller_of(token()) is not None

    file.unlink()
    now[0] += 3_600
    assert await tokens.caller_of(token()) is not None
    now[0] += 86_400
    assert await tokens.caller_of(token()) is None
