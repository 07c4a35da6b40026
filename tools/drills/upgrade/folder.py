"""An upgrade on SQLite: the release's `loom dev` is killed, and today's continues on its folder."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from tests.compatibility.scene.comparing import compare
from tests.compatibility.scene.place import SETTINGS, Place
from tests.compatibility.scene.scenes import list_staged
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.postgres import running_postgres
from tools.drills.upgrade.clocks import AHEAD_S, SOON_S, shift_clock
from tools.drills.upgrade.course import keep_gate_off
from tools.drills.upgrade.releases import Release


def upgrade_folder(release: Release, folder: Path, say: Callable[[str], None]) -> list[str]:
    """Return a line for each fault. Client and worker are the release's all the time."""
    with running_postgres() as server:
        application = server.database_url(asyncio.run(server.create_database()))

        say("staging the scenes on the release's loom dev")
        with _served(folder, application, PYTHONPATH=release.python_path) as place:
            release.stage(place, SOON_S)

        say("comparing them on today's loom dev, and staging them again")
        with _served(folder, application) as place:
            keep_gate_off(place)
            faults = [line for each in list_staged(place) for line in compare(each)]
            release.stage(replace(place, namespace="upgraded"), SOON_S)

        say("moving the clock past their timers, and finishing them")
        with _served(folder, application, **shift_clock(f"+{AHEAD_S}")) as place:
            return faults + release.finish(place, replace(place, namespace="upgraded"))


@contextmanager
def _served(folder: Path, application: str, **variables: str) -> Iterator[Place]:
    with loom_dev(folder, "--port", "0", **SETTINGS, **variables) as (_, announced):
        yield Place(folder=folder, url=announced["url"], application_database=application)
