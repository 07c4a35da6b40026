"""Checks of the file of keys and of the identity provider, if this command has the services' settings for them."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from loom_cli.commands.doctor.checks.findings import Finding, ok, wrong
from loom_servicekit.access.keys import read_key_file
from loom_servicekit.access.settings import AccessSettings
from loom_servicekit.access.tokens import ALGORITHMS, UnreadableJwks, read_jwks
from loom_servicekit.settings import read_settings


async def check_access(environ: Mapping[str, str]) -> list[Finding]:
    """Read both as a service does. Raises SettingsError."""
    settings = read_settings(AccessSettings, environ, "LOOM_ACCESS_")
    findings = [] if settings.keys is None else [_check_keys(settings.keys)]
    return findings if settings.jwks is None else [*findings, await _check_jwks(settings.jwks)]


def _check_keys(path: Path) -> Finding:
    fix = "set LOOM_ACCESS_KEYS to a file that `loom key create` wrote"
    try:
        count = len(read_key_file(path))
    except OSError as error:  # without its text: that has the path, which may be a key set by mistake
        return wrong("keys", f"the file can't be read ({type(error).__name__})", fix)
    except ValueError as error:
        return wrong("keys", str(error), fix)
    return ok("keys", f"keys in the file: {count}") if count else wrong("keys", "the file has no keys", fix)


async def _check_jwks(jwks: str) -> Finding:
    try:
        usable = [key for key in (await read_jwks(jwks)).values() if key.algorithm_name in ALGORITHMS]
    except UnreadableJwks as error:
        return wrong("tokens", f"the JWKS can't be read: {error}", "check LOOM_ACCESS_JWKS and the network connection")
    if not usable:
        fix = f"let the provider sign with one of {', '.join(ALGORITHMS)}"
        return wrong("tokens", "the JWKS has no key with an id and an algorithm that Loom accepts", fix)
    return ok("tokens", f"usable keys in the JWKS: {len(usable)}")
