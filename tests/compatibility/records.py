"""The records of releases, which `make record-release` writes. Each is a folder named by a date and a commit.

A record has the release's public surface, and the data of the scenes as the release left it when it was killed.
It has the manual and the examples, with their tests.
From 0.3.0 on, it also has the databases of two shards, and open logs of agents.

The files of the surface only have the facts that are new or different since the release before.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path

from tests.compatibility.surface.facts import Surface, apply_changes, read_surface

FOLDER = Path(__file__).with_name("releases")
RECORDS = sorted(path for path in FOLDER.iterdir() if path.is_dir())
"""Oldest first."""


def commit_of(record: Path) -> str:
    """Return the commit of a record."""
    return record.name.rpartition("-")[2]


@cache
def read_released(record: Path, part: str) -> Surface:
    """Return one part of a release's whole surface."""
    earlier = [each for each in RECORDS if each < record]
    before = read_released(earlier[-1], part) if earlier else {}
    return apply_changes(before, read_surface(record / f"{part}.yaml"))
