"""The CLI without the extra `server`, and without any extra."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests.fixtures.cli.processes import PATIENCE_S, environ
from tests.fixtures.ports import keepable_ports

SERVER = ("aiokafka", "grpc", "obstore", "opentelemetry.exporter.otlp", "google")
EMBEDDED = (
    *("asyncpg", "cryptography", "fastapi", "htpy", "httptools", "jwt", "starlette", "tenacity", "uvicorn", "uvloop"),
    *("zstandard", "opentelemetry.exporter.prometheus", "opentelemetry.sdk", "prometheus_client"),
)
PROGRAM = """
import sys
sys.modules.update(dict.fromkeys({}))  # importing them raises ModuleNotFoundError
from loom_cli.__main__ import main
sys.exit(main())
"""


def loom(*words, cwd, without=SERVER + EMBEDDED, **variables):
    """Run a command in a process that can't import these packages."""
    command, env = [sys.executable, "-c", PROGRAM.format(without), *words], {**environ(), **variables}
    return subprocess.run(command, cwd=cwd, env=env, capture_output=True, text=True, timeout=PATIENCE_S)


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(
    ("words", "without", "variables", "extra"),
    [
        ("dev --port 0", SERVER + EMBEDDED, {}, "embedded"),
        ("migrate --database postgresql://x@127.0.0.1:1/x", SERVER + EMBEDDED, {}, "embedded"),
        ("timers", SERVER + EMBEDDED, {}, "server"),
        ("dev --port 0", SERVER, {"OTEL_EXPORTER_OTLP_ENDPOINT": "http://127.0.0.1:1"}, "server"),
        ("topics check", SERVER, {"LOOM_KAFKA_BOOTSTRAP": "127.0.0.1:1"}, "server"),
        ("dev --port 0", SERVER, {"LOOM_ARCHIVE": "s3://archive"}, "s3"),
    ],
)
def test_command_names_the_extra_that_it_needs(words, without, variables, extra, tmp_path):
    """One line says it, without a traceback."""
    result = loom(*words.split(), cwd=tmp_path, without=without, **variables)

    assert result.returncode == 2
    assert result.stderr.startswith(f"loom {words.split()[0]} needs ")
    assert result.stderr.endswith(f": install Loom again, with its extra `{extra}`\n")
    assert result.stderr.count("\n") == 1


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("words", [("run", "hello.py", "--start"), ("start", "hello"), ("why", "hello-1")])
def test_clients_and_workers_need_no_server_packages(words: tuple[str, ...], tmp_path: Path) -> None:
    """They get as far as connecting to the server."""
    assert loom("new", "hello", cwd=tmp_path).returncode == 0

    result = loom(*words, "--url", "http://127.0.0.1:1", cwd=tmp_path)

    assert "loom: unavailable: 127.0.0.1:1 can't be reached" in result.stderr


@pytest.mark.parametrize("words", ["doctor", "run hello.py --start --metrics-port 0"])
def test_doctor_and_metrics_only_need_the_extra_embedded(words, tmp_path):
    """They get as far as connecting to the server."""
    assert loom("new", "hello", cwd=tmp_path).returncode == 0
    words = words.replace("port 0", f"port {keepable_ports(1)[0]}")

    result = loom(*words.split(), "--url", "http://127.0.0.1:1", cwd=tmp_path, without=SERVER)

    assert "install Loom again" not in result.stderr + result.stdout
    assert "127.0.0.1:1" in result.stderr + result.stdout
