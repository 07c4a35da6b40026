"""The scenes of the drill, one after another."""

from __future__ import annotations

import asyncio
import logging
import time
import traceback
from collections.abc import Sequence
from contextlib import AsyncExitStack
from pathlib import Path

from tools.drills.findings import Findings
from tools.drills.machine import clocks, disks, logins, shortages
from tools.drills.machine.site import Site
from tools.drills.upgrade.releases import extract_release

SCENES = {
    "threads": shortages.refuse_threads,
    "dead-output": shortages.end_reader,
    "stalled-output": shortages.stall_reader,
    "descriptors": shortages.refuse_descriptors,
    "leak": shortages.leak_descriptors,
    "sqlite-behind": clocks.boot_behind,
    "sqlite-ahead": clocks.reset_files,
    "postgres-ahead": clocks.put_postgres_ahead,
    "postgres-behind": clocks.put_postgres_behind,
    "failover": clocks.fail_over_to_wrong_clock,
    "full-pooler": logins.fill_pooler,
    "rotated-password": logins.rotate_password,
    "power-cut": disks.cut_power,
    "failed-flush": disks.fail_flush,
    "cpu": shortages.starve,
}
SCENE_S = 300


def run_course(folder: Path, only: Sequence[str], release: str | None) -> Findings:
    """Play the scenes, and print a line for each."""
    logging.disable(logging.ERROR)  # this process has clients, which meet the faults, too
    packages = "" if release is None else extract_release(release, folder / "release").python_path
    findings = Findings(("orders",))
    for name in only:
        began_at = time.monotonic()
        site = asyncio.run(_play(name, folder / name, packages))
        verdict = "BROKEN" if site.violations else "holds"
        counts = ", ".join(f"{what} {count}" for what, count in site.counts.items())
        print(f"{verdict:6}  {name:16} {time.monotonic() - began_at:4.0f} s  {counts}", flush=True)
        findings.violations += (f"{name}: {violation}" for violation in site.violations)
        findings.counts["orders"] += site.counts["orders"]
        findings.counts["scenes that weren't played" if site.counts[disks.UNPLAYED] else "scenes"] += 1
    return findings


async def _play(name: str, folder: Path, packages: str) -> Site:
    async with AsyncExitStack() as opened:
        site = Site(folder, packages, opened)
        try:
            async with asyncio.timeout(SCENE_S):
                await SCENES[name](site)
        except Exception as error:  # the other scenes may show more
            (folder / "scene.log").write_text(traceback.format_exc())
            site.violations.append(f"the scene has ended with {error!r}")
    return site
