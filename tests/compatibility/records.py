"""The records of releases, which `make record-release` writes.

Each release has a folder in `releases`, named by a date and a commit. It has the data of the scenes, as the release
left it when it was killed. From 0.3.0 on, it also has the databases of two shards, and open logs of agents.

Only the programs of the last release have to keep working. `last_release` has its public surface, and its manual and
examples with their tests.
"""

from __future__ import annotations

from pathlib import Path

from tests.compatibility.surface.facts import Surface, read_surface

FOLDER = Path(__file__).with_name("releases")
RECORDS = sorted(path for path in FOLDER.iterdir() if path.is_dir())
"""Oldest first."""

LAST_RELEASE = Path(__file__).with_name("last_release")


def commit_of(record: Path) -> str:
    """Return the commit of a record."""
    return record.name.rpartition("-")[2]


def read_released(part: str) -> Surface:
    """Return one part of the last release's surface."""
    return read_surface(LAST_RELEASE / f"{part}.yaml")
