"""Reads the expiry of a service's certificate and of its authorities. If either has passed, all calls fail."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path

from cryptography import x509

from loom import metrics
from loom_servicekit.process.tls import TlsSettings

EVERY_MS = 60_000


def list_files(settings: TlsSettings) -> dict[str, Path | None]:
    """Return the files with certificates, by the names that the metric and the doctor use."""
    return {"certificate": settings.cert_file, "authorities": settings.ca_file}


def read_expiry(file: Path) -> datetime:
    """Return when the first certificate in the file expires. Raises OSError, and ValueError if it has none."""
    return min(each.not_valid_after_utc for each in x509.load_pem_x509_certificates(file.read_bytes()))


async def export_expiries(settings: TlsSettings) -> None:
    """Set the metric from the files as they are now."""
    for name, file in list_files(settings).items():
        metrics.TLS_EXPIRY.set(read_expiry(file).timestamp() if file else 0, file=name)
