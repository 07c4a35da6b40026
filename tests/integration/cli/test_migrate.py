from __future__ import annotations

import io
from pathlib import Path

import pytest

from loom_cli.frame.command import connect
from loom_cli.running import run
from tests.fixtures.postgres import Postgres


async def run_migrate(*words: str) -> tuple[int, str, str]:
    """Run `loom migrate`; return its exit code, stdout and stderr."""
    stdout, stderr = io.StringIO(), io.StringIO()
    code = await run(["migrate", *words], connect, stdout, stderr)
    return code, stdout.getvalue(), stderr.getvalue()


async def test_migrate_expects_no_settings_of_the_services_from_the_owner(postgres, monkeypatch):
    """The warning would advise to run this command."""
    warnings, name = [], await postgres.create_database()
    monkeypatch.setattr("loom_servicekit.database.postgres._warn_of_settings", warnings.append)

    code, _, printed = await run_migrate("--database", postgres.database_url(name))

    assert (code, printed, warnings) == (0, "", [])
    await postgres.drop_database(name)


async def test_migrate_prints_the_migrations_it_applied(postgres: Postgres) -> None:
    """The first run applies every migration, the second none."""
    name = await postgres.create_database()
    try:
        first = await run_migrate("--database", postgres.database_url(name))
        second = await run_migrate("--database", postgres.database_url(name))
    finally:
        await postgres.drop_database(name)

    assert (first[0], first[2]) == (0, "")
    assert "event_store/0001_event_store" in first[1]
    assert second == (0, "the database is up to date\n", "")


async def test_migrate_exits_with_7_if_the_database_is_unreachable() -> None:
    """Each kind of failure has its own exit code, and prints nothing to stdout."""
    code, stdout, stderr = await run_migrate("--database", "postgresql://postgres@127.0.0.1:1/none")

    assert (code, stdout) == (7, "")
    assert "can't be reached" in stderr


async def test_migrate_can_read_the_owner_url_from_a_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """A migration job gets the owner's password as a mounted secret, as services get theirs."""
    secret = tmp_path / "url"
    monkeypatch.setenv("LOOM_DB_OWNER_URL_FILE", str(secret))
    assert (await run_migrate())[0] == 2
    assert "LOOM_DB_OWNER_URL_FILE: the file can't be read" in capsys.readouterr().err

    secret.write_text("postgresql://postgres@127.0.0.1:1/none\n")
    assert (await run_migrate())[0] == 7


@pytest.mark.parametrize("password", ["left#right", "left/right", "left?right", "left@right", "12/right", "[left#"])
async def test_migrate_prints_no_part_of_a_password(password, capsys):
    """The driver would take the first half for a port or a host, and quote it."""
    code, stdout, stderr = await run_migrate("--database", f"postgresql://owner:{password}@127.0.0.1:1/loom")
    printed = stdout + stderr + "".join(capsys.readouterr())

    assert code == 2
    assert "percent-encode" in printed
    assert "left" not in printed
    assert "right" not in printed


async def test_migrate_refuses_an_empty_url_file_unless_it_gets_a_url(tmp_path, monkeypatch, capsys):
    """The flag wins over the variables."""
    (tmp_path / "url").touch()
    monkeypatch.setenv("LOOM_DB_OWNER_URL_FILE", str(tmp_path / "url"))

    assert (await run_migrate())[0] == 2
    assert "LOOM_DB_OWNER_URL_FILE: the file is empty" in capsys.readouterr().err
    assert (await run_migrate("--database", "postgresql://postgres@127.0.0.1:1/none"))[0] == 7
