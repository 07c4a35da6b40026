"""`loom key` creates the keys that services read."""

from pathlib import Path

from loom_servicekit.access.judge import Allowance, Caller
from loom_servicekit.access.keys import KeyFile
from tests.fixtures.cli.processes import loom


def test_a_created_key_is_valid_until_it_is_removed(tmp_path: Path) -> None:
    """Only the owner can read the file. The key itself is printed once."""
    made = loom("key", "create", "shop", "--scope", "read,start:orders", "--file", "keys", cwd=tmp_path)
    key = made.stdout.strip()

    assert KeyFile(tmp_path / "keys").caller_of(key) == Caller("shop", (Allowance.parse("read,start:orders"),))
    assert (tmp_path / "keys").stat().st_mode & 0o077 == 0
    listed = loom("key", "list", "--file", "keys", cwd=tmp_path).stdout
    id = key.split("_")[1]
    assert (id in listed, key in listed) == (True, False)

    assert loom("key", "remove", id, "--file", "keys", cwd=tmp_path).returncode == 0
    assert KeyFile(tmp_path / "keys").caller_of(key) is None
    assert loom("key", "remove", id, "--file", "keys", cwd=tmp_path).returncode == 6


def test_a_key_that_is_given_instead_of_its_id_is_not_printed(tmp_path: Path) -> None:
    """It is still valid, and the output may end up in a log."""
    key = loom("key", "create", "shop", "--file", "keys", cwd=tmp_path).stdout.strip()

    result = loom("key", "remove", key, "--file", "keys", cwd=tmp_path)

    assert result.returncode == 6
    assert "nothing was removed" in result.stderr
    assert key.split("_")[2] not in result.stdout + result.stderr


def test_an_existing_key_is_not_replaced(tmp_path: Path) -> None:
    """A container that creates the key runs again with every deployment."""
    words = ("key", "create", "services", "--scope", "read,serve", "--file", "keys", "--out", "key")
    first, again = (loom(*words, cwd=tmp_path) for _ in range(2))

    assert (first.returncode, again.returncode) == (0, 0)
    assert len((tmp_path / "keys").read_text().splitlines()) == 1
    assert KeyFile(tmp_path / "keys").caller_of((tmp_path / "key").read_text()) is not None
    assert "\n" not in (tmp_path / "key").read_text()


def test_an_unknown_scope_creates_no_key(tmp_path: Path) -> None:
    """The message lists the scopes."""
    result = loom("key", "create", "shop", "--scope", "reed", "--file", "keys", cwd=tmp_path)

    assert result.returncode == 2
    assert "read,start,send,work,operate,admin,serve" in result.stderr
    assert list(tmp_path.iterdir()) == []
