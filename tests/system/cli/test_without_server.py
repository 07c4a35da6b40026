"""The CLI where only the requirements of clients and workers are installed, without the extra `server`."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests.fixtures.cli.processes import PATIENCE_S, environ

SERVER = (
    *("aiokafka", "asyncpg", "cryptography", "fastapi", "grpc", "htpy", "httptools", "jwt", "opentelemetry.exporter"),
    *("opentelemetry.sdk", "prometheus_client", "starlette", "tenacity", "uvicorn", "uvloop", "zstandard"),
)
PROGRAM = f"""
import sys
sys.modules.update(dict.fromkeys({SERVER}))  # importing them raises ModuleNotFoundError
from loom_cli.__main__ import main
sys.exit(main())
"""


def loom(*words: str, cwd: Path) -> subprocess.CompletedProcess[str]:
    """Run a command in a process that can't import a server's packages."""
    command = [sys.executable, "-c", PROGRAM, *words]
    return subprocess.run(command, cwd=cwd, env=environ(), capture_output=True, text=True, timeout=PATIENCE_S)


@pytest.mark.parametrize("words", [("dev", "--port", "0"), ("migrate", "--database", "postgresql://x@127.0.0.1:1/x")])
def test_command_that_needs_server_packages_says_how_to_install_them(words: tuple[str, ...], tmp_path: Path) -> None:
    """One line says it, without a traceback."""
    result = loom(*words, cwd=tmp_path)

    assert result.returncode == 2
    assert result.stderr.startswith(f"loom {words[0]} needs ")
    assert result.stderr.endswith(": install Loom again, with its extra `server`\n")
    assert result.stderr.count("\n") == 1


@pytest.mark.parametrize("words", [("run", "hello.py", "--start"), ("start", "hello"), ("why", "hello-1")])
def test_clients_and_workers_need_no_server_packages(words: tuple[str, ...], tmp_path: Path) -> None:
    """They get as far as connecting to the server."""
    assert loom("new", "hello", cwd=tmp_path).returncode == 0

    result = loom(*words, "--url", "http://127.0.0.1:1", cwd=tmp_path)

    assert "loom: unavailable: 127.0.0.1:1 can't be reached" in result.stderr
