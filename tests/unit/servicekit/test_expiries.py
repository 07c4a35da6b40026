"""The doctor and a metric say when the certificate and the authorities expire."""

import time
from datetime import UTC, datetime, timedelta

import pytest

from loom import metrics
from loom_cli.commands.doctor.checks.tls import check_expiries
from loom_servicekit.process.expiries import export_expiries
from loom_servicekit.process.tls import TlsSettings
from tests.fixtures.certificates import write_self_signed_certificate


@pytest.fixture
def file(tmp_path):
    """Return a file with a key, and a certificate that expires in a day."""
    return write_self_signed_certificate(tmp_path / "tls.pem")


@pytest.mark.parametrize(("days", "verdict"), [(-30, "ok"), (0, "warning"), (2, "wrong")])
def test_the_doctor_warns_before_either_file_expires(file, days, verdict):
    """An authority expires rarely, so nobody remembers it."""
    environ = {"LOOM_TLS_CERT_FILE": str(file), "LOOM_TLS_CA_FILE": str(file)}

    findings = check_expiries(environ, datetime.now(UTC) + timedelta(days=days))

    assert {each.check: each.verdict for each in findings} == {"TLS certificate": verdict, "TLS authorities": verdict}


def test_the_doctor_names_a_file_without_a_certificate(file):
    """Without the settings, it has nothing to say."""
    file.write_text("a key")

    (finding,) = check_expiries({"LOOM_TLS_CA_FILE": str(file)}, datetime.now(UTC))

    assert (finding.verdict, finding.found) == ("wrong", f"{file} has no readable certificate (ValueError)")
    assert check_expiries({}, datetime.now(UTC)) == []


async def test_the_metric_has_the_expiry_of_each_file(file):
    """An alert can tell a missing file from an expired one."""
    await export_expiries(TlsSettings(cert_file=file))

    tomorrow = pytest.approx(time.time() + 86_400, abs=600)
    assert metrics.TLS_EXPIRY.series() == {("certificate",): tomorrow, ("authorities",): 0}
