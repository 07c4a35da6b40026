"""An upgrade on SQLite: the release's `loom dev` is killed, and today's continues on its folder."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from tests.compatibility.scene.comparing import compare, is_still
from tests.compatibility.scene.place import SETTINGS, Place
from tests.fixtures.cli.processes import loom_dev
from tools.drills.upgrade.releases import SOON_S, Release


def upgrade_folder(release: Release, folder: Path, say: Callable[[str], None]) -> list[str]:
    """Return a line for each fault. Client and worker are the release's all the time."""
    say("staging executions in every state on the release's loom dev")
    with _served(folder, PYTHONPATH=release.python_path) as place:
        release.stage(place, SOON_S)

    say("comparing them on today's loom dev, staging them again, and finishing both scenes")
    with _served(folder) as place:
        faults = compare(place, is_still)
        again = replace(place, namespace="upgraded")
        release.stage(again, SOON_S)
        return faults + release.finish(place) + release.finish(again)


@contextmanager
def _served(folder: Path, **variables: str) -> Iterator[Place]:
    with loom_dev(folder, "--port", "0", **SETTINGS, **variables) as (_, announced):
        yield Place(folder=folder, url=announced["url"])
