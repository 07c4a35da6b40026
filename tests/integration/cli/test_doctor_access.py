"""`loom doctor` reads the file of keys and the JWKS as a service does."""

import pytest

from loom_cli.commands.doctor.checks.access import check_access
from tests.fixtures.served_store import write_key
from tools.drills.access.identity import jwks


@pytest.mark.parametrize(
    ("text", "verdict", "found"),
    [
        (jwks(), "ok", "usable keys in the JWKS: 1"),
        (None, "wrong", "FileNotFoundError"),
        ('{"issuer": "a", "jwks_uri": "b"}', "wrong", "the provider's `jwks_uri`"),
        ('{"keys": [{"kty": "oct", "kid": "a", "k": "YQ"}]}', "wrong", "an algorithm that Loom accepts"),
    ],
    ids=["right", "missing", "discovery document", "shared secret"],
)
async def test_doctor_reads_the_jwks(tmp_path, text, verdict, found):
    """A service only reads it for the first token."""
    if text is not None:
        (tmp_path / "jwks").write_text(text)
    environ = {"LOOM_ACCESS_JWKS": str(tmp_path / "jwks"), "LOOM_ACCESS_ISSUER": "a", "LOOM_ACCESS_AUDIENCE": "b"}

    (finding,) = await check_access(environ)

    assert (finding.verdict, found in finding.found) == (verdict, True)


async def test_doctor_reads_the_file_of_keys(tmp_path):
    """A key in place of its line is a common mistake. It is not printed."""
    file, environ = tmp_path / "keys", {"LOOM_ACCESS_KEYS": str(tmp_path / "keys")}
    findings = await check_access(environ)
    key = write_key(file)
    findings += await check_access(environ)
    for text in (key, ""):
        file.write_text(text)
        findings += await check_access(environ)

    assert [finding.verdict for finding in findings] == ["wrong", "ok", "wrong", "wrong"]
    assert key not in str(findings)
    assert await check_access({}) == []
