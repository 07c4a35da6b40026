"""The files of a Loom on SQLite: who may read them, what an erasure leaves in them, and what an empty one means."""

import os
import stat
import subprocess

import pytest

import loom
from loom.buckets.folder import Folder
from loom.errors import StoreUnavailable


@loom.job
def keep(card: str) -> str:
    """Store the card as input and as result."""
    return card


@pytest.fixture(autouse=True)
def _usual_umask():
    before = os.umask(0o022)
    yield
    os.umask(before)


async def store_card(data):
    """Run the job, and stop Loom."""
    async with loom.embedded(data, [keep]) as client:
        await (await client.start(keep.options(id="k"), "CARD-ADA")).result()


def list_with(folder, text):
    """Return the files that have this text."""
    return [file for file in folder.rglob("*") if file.is_file() and text.encode() in file.read_bytes()]


def is_open_to_others(file):
    """Return whether the file's own mode lets other users read it."""
    return bool(file.stat().st_mode & stat.S_IROTH)


@pytest.mark.parametrize("exists", [False, True])
async def test_other_users_and_git_do_not_get_the_data(tmp_path, exists):
    """The folder may be a volume that somebody else has made."""
    data, large = tmp_path / ".loom", tmp_path / "large"
    if exists:
        data.mkdir()
        large.mkdir()
    await store_card(data)
    await Folder(large).put("a/value", b"CARD-ADA")

    found = list_with(tmp_path, "CARD-ADA")
    assert {file.name for file in found} == {"event-store.db", "value"}
    assert not any(map(is_open_to_others, found))
    assert ".loom" not in list_untracked(tmp_path)
    assert is_open_to_others(data) == exists


def list_untracked(folder):
    """Return the files that `git add .` would take."""
    subprocess.run(["git", "init", "--quiet"], cwd=folder, check=True, capture_output=True)
    return subprocess.run(["git", "status", "--short"], cwd=folder, check=True, capture_output=True, text=True).stdout


async def test_the_files_of_an_earlier_release_are_closed_and_a_project_is_not_hidden(tmp_path):
    """Here the data lies beside the project's own files."""
    (tmp_path / "app.py").touch()
    await store_card(tmp_path)
    (tmp_path / "event-store.db").chmod(0o644)

    async with loom.embedded(tmp_path, [keep]):
        assert not any(map(is_open_to_others, tmp_path.glob("*.db*")))

    assert "app.py" in list_untracked(tmp_path)


async def test_an_erased_value_is_in_no_file(tmp_path):
    """Loom still runs, so nothing else has emptied the write-ahead log. The large value has pages of its own."""
    async with loom.embedded(tmp_path, [keep]) as client:
        for card in ("CARD-ADA", "CARD-ADA" * 10_000):
            await (await client.start(keep.options(subject="ada"), card)).result()
        assert list_with(tmp_path, "CARD-ADA")

        erasure = await client.erase(subject="ada", reason="asked")

        assert erasure.state == "done"
        assert list_with(tmp_path, "CARD-ADA") == []


async def test_an_emptied_file_is_refused_until_it_is_deleted(tmp_path):
    """SQLite would take it for a new one, and every repeated start would run again."""
    await store_card(tmp_path)
    file = tmp_path / "event-store.db"
    file.write_bytes(b"")

    with pytest.raises(StoreUnavailable, match=r"is empty, but it has had Loom's data.*delete it"):
        await store_card(tmp_path)

    file.unlink()
    await store_card(tmp_path)


async def test_a_file_that_was_never_set_up_is_new(tmp_path):
    """A process was killed just after it had created the file."""
    (tmp_path / "event-store.db").touch()

    await store_card(tmp_path)

    assert list_with(tmp_path, "CARD-ADA")
