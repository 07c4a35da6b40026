"""Checks of when the certificate and the authorities expire, if this command has the settings for their files."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from pathlib import Path

from loom_cli.commands.doctor.checks.findings import Finding, ok, warn, wrong
from loom_servicekit.process.expiries import list_files, read_expiry
from loom_servicekit.process.tls import TlsSettings
from loom_servicekit.settings import read_settings

SOON = timedelta(days=14)


def check_expiries(environ: Mapping[str, str], now: datetime) -> list[Finding]:
    """Return a finding for each file that is set. Raises SettingsError."""
    files = list_files(read_settings(TlsSettings, environ, "LOOM_TLS_"))
    return [_check_file(f"TLS {name}", file, now) for name, file in files.items() if file]


def _check_file(check: str, file: Path, now: datetime) -> Finding:
    try:
        expiry = read_expiry(file)
    except (OSError, ValueError) as error:
        return wrong(check, f"{file} has no readable certificate ({type(error).__name__})", "name a file in PEM format")
    fix = "renew that certificate, or remove it from the file if nothing uses it"
    if expiry <= now:
        return wrong(check, f"a certificate in {file} has expired on {expiry:%Y-%m-%d}", fix)
    found = f"the first certificate in {file} expires on {expiry:%Y-%m-%d}"
    return warn(check, found, fix) if expiry < now + SOON else ok(check, found)
