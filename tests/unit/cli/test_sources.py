import asyncio
import importlib
import os
import time
from pathlib import Path

import pytest

from loom_cli.loading.reload import Sources, list_failed


async def look(sources: Sources, *more: Path) -> str | None:
    """Return a file that has changed, or None."""
    try:
        async with asyncio.timeout(0):
            return await sources.await_change(*map(str, more))
    except TimeoutError:
        return None


async def test_written_created_and_deleted_files_are_changes(tmp_path: Path) -> None:
    """Editors replace a file or write it in place."""
    old, gone, new = (tmp_path / name for name in ("old.py", "gone.py", "new.py"))
    for path in (old, gone):
        path.write_text("")
        os.utime(path, (1, 1))
    for change in (lambda: old.write_text("x"), gone.unlink, new.touch):
        sources = Sources()
        assert await look(sources, old, gone, new) is None

        change()

        assert await look(sources, old, gone, new)
        os.utime(old, (1, 1))


async def test_a_file_written_during_its_import_has_changed(tmp_path: Path) -> None:
    """The import may have read the old text. A timestamp in the future is another clock's, and no change."""
    sources = Sources()
    during, future = tmp_path / "during.py", tmp_path / "future.py"
    for path in (during, future):
        path.touch()
    os.utime(during, (time.time() - 0.005,) * 2)  # the kernel's timestamps lag, by an amount that varies with the load
    os.utime(future, (time.time() + 3600,) * 2)

    assert await look(sources, future) is None
    assert await look(sources, during) == str(during)


async def test_imported_modules_are_watched(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Users need not list them."""
    path = tmp_path / "watched_part.py"
    path.write_text("")
    os.utime(path, (1, 1))
    monkeypatch.syspath_prepend(tmp_path)
    importlib.import_module("watched_part")
    sources = Sources()
    assert await look(sources) is None

    path.write_text("x = 1")

    assert await look(sources) == str(path)


def test_a_failed_import_names_the_files_that_can_repair_it(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A module that failed is not among the imported ones. One that is missing may be created in a folder."""
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "has_typo.py").write_text("def (")
    (tmp_path / "lacks_part.py").write_text("import a_missing_part")

    with pytest.raises(SyntaxError) as typo:
        importlib.import_module("has_typo")
    with pytest.raises(ModuleNotFoundError) as missing:
        importlib.import_module("lacks_part")

    assert str(tmp_path / "has_typo.py") in list_failed(typo.value)
    assert {str(tmp_path / "lacks_part.py"), str(tmp_path)} <= {*list_failed(missing.value)}
