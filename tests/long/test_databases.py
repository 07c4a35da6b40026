"""The oldest and the newest databases that Loom supports. Other tests only use the versions of this machine."""

import os
import subprocess
import sys

import pytest

from loom_servicekit.database.sqlite import OLDEST
from tests.fixtures.cli.processes import loom
from tests.fixtures.conda import installed
from tests.fixtures.paths import ROOT

ON_POSTGRES = (
    "tests/conformance/test_postgres.py",
    "tests/integration/event_store/test_migrations.py",
    "tests/integration/providers",
)
ON_SQLITE = (
    "tests/system/conformance/test_sqlite.py",
    "tests/compatibility/dumps/test_sqlite_upgrades.py",
    "tests/integration/retention/test_store.py",
    "tests/integration/timers/test_store.py",
)


def run(*words, **variables):
    """Run a program to its end, and return what it printed."""
    environ = {name: value for name, value in os.environ.items() if name != "LOOM_TEST_POSTGRES_URL"} | variables
    done = subprocess.run(words, cwd=ROOT, env=environ, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout[-20_000:] + done.stderr
    return done.stdout


def run_tests(paths, **variables):
    """Run tests in a process of their own, and print their summary."""
    printed = run(sys.executable, "-m", "pytest", "-n0", "-q", *paths, **variables)
    sys.stdout.writelines(printed.splitlines(keepends=True)[-2:])


def use_sqlite(prefix, version):
    """Return the variables with which Python loads this SQLite instead of its own."""
    variables = {"LD_PRELOAD": str(prefix / "lib" / "libsqlite3.so.0")}
    loaded = run(sys.executable, "-c", "import sqlite3; print(sqlite3.sqlite_version)", **variables)
    assert loaded.startswith(f"{version}."), "this Python has SQLite built in: use one of your distribution"
    return variables


@pytest.mark.parametrize("version", [15, 18])
def test_postgres_passes_conformance_and_setup(version):
    """From 16 on, a role with CREATEROLE has fewer rights over other roles."""
    with installed(f"postgresql={version}") as prefix:
        assert f" {version}." in run(prefix / "bin" / "postgres", "--version")

        run_tests(ON_POSTGRES, LOOM_TEST_POSTGRES_BIN=str(prefix / "bin"))


def test_oldest_sqlite_passes_conformance_and_upgrades():
    """A statement with newer syntax fails here."""
    version = f"{OLDEST[0]}.{OLDEST[1]}"
    with installed(f"sqlite={version}") as prefix:
        run_tests(ON_SQLITE, **use_sqlite(prefix, version))


def test_older_sqlite_is_refused_with_its_version(tmp_path):
    """It would reject the schema with a syntax error."""
    version = f"{OLDEST[0]}.{OLDEST[1] - 1}"
    with installed(f"sqlite={version}") as prefix:
        done = loom("dev", "--port", "0", cwd=tmp_path, **use_sqlite(prefix, version))

    assert done.returncode == 1
    assert f"this Python has SQLite {version}." in done.stderr
    assert "Traceback" not in done.stderr
