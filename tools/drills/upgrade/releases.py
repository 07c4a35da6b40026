"""An earlier version of Loom, taken from the history of this repository and run with today's requirements."""

from __future__ import annotations

import os
import subprocess
import sys
import tarfile
from dataclasses import dataclass
from io import BytesIO
from pathlib import Path

from tests.fixtures.paths import ROOT

NEWER = "services/event-store/src/loom_event_store/postgres/migrations/0004_reports.sql"
"""The earlier version is the last one without this file. Workers from before it refuse newer event stores. Once there
are releases, name one."""

KIT = "loom_servicekit"
"""The earlier version was several packages. Its services read the version of this one, which isn't installed now."""


class NoRelease(Exception):
    """The earlier version is not in this clone. The message says how to get it."""


@dataclass(frozen=True, slots=True)
class Release:
    """An earlier version in a folder of its own."""

    folder: Path

    @property
    def python_path(self) -> str:
        """Return the paths of its packages and tests, which come before the installed ones."""
        packages = [*self.folder.glob("shared/*/src"), *self.folder.glob("services/*/src")]
        return os.pathsep.join(map(str, [*packages, self.folder / "tests"]))

    def rename(self, before: str, after: str) -> None:
        """Change a path of the API, in its clients and event stores alike."""
        table = self.folder / "shared/sdk/src/loom/wire/paths.py"
        text = table.read_text("utf-8")
        assert before in text, f"there is no {before} to rename"
        table.write_text(text.replace(before, after), "utf-8")

    def check_imports(self) -> None:
        """Raise NoRelease if a process with this PYTHONPATH would still run today's version."""
        code = "import loom, loom_event_store, loom_servicekit as kit; print(loom.__file__, kit.__file__)"
        environ = {**os.environ, "PYTHONPATH": self.python_path}
        result = subprocess.run([sys.executable, "-c", code], env=environ, capture_output=True, text=True, check=True)
        if not all(path.startswith(str(self.folder)) for path in result.stdout.split()):
            raise NoRelease(f"the installed packages win over {self.folder}: {result.stdout}")


def find_commit(newer: str = NEWER) -> str:
    """Return the last commit before the one that added a file. Raises NoRelease."""
    parents = _git("log", "--diff-filter=A", "--format=%P", "--", newer).stdout.decode().split()
    if not parents:
        raise NoRelease("the earlier version is not in the history of this clone: git fetch --unshallow")
    return parents[-1]


def extract_release(folder: Path) -> Release:
    """Write the tree of the earlier version to `folder`. Raises NoRelease."""
    packed = _git("archive", "--format=tar", find_commit())
    if packed.returncode:
        raise NoRelease(f"{packed.stderr.decode().strip()}: git fetch --unshallow")
    with tarfile.open(fileobj=BytesIO(packed.stdout)) as archive:
        archive.extractall(folder, filter="data")
    metadata = folder / f"shared/servicekit/src/{KIT}-0.dist-info/METADATA"
    metadata.parent.mkdir()
    metadata.write_text(f"Metadata-Version: 2.1\nName: {KIT}\nVersion: 0\n", "utf-8")
    release = Release(folder)
    release.check_imports()
    return release


def _git(*words: str) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run(["git", "-C", str(ROOT), *words], capture_output=True, check=False)
