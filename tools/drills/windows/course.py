"""The course of the drill: each scene gets a folder of its own, and fails with the output of its programs."""

from __future__ import annotations

import time
import traceback
from collections.abc import Sequence
from pathlib import Path

from tests.fixtures.paths import ROOT
from tools.drills.findings import Findings
from tools.drills.upgrade.releases import extract_release
from tools.drills.windows import pasting, scenes, unit_tests
from tools.drills.windows.wine import running_windows

SCENES = {
    "install": scenes.install,
    "quick-start": scenes.follow_quick_start,
    "commands": scenes.use_commands,
    "powershell": pasting.paste_commands,
    "processes": scenes.run_processes,
    "quarantine": scenes.quarantine,
    "sqlite": scenes.embed_sqlite,
    "postgres": scenes.embed_postgres,
    "fixtures": scenes.use_fixtures,
    "values": scenes.exchange_values,
    "unit-tests": unit_tests.run_unit_tests,
}


def play(folder: Path, only: Sequence[str], release: str | None) -> Findings:
    """Play the scenes. One that fails doesn't stop the others."""
    findings = Findings(needed=tuple(only))
    source = extract_release(release, folder / "release").folder if release else ROOT
    with running_windows(folder, source) as windows:
        for name in only:
            began = time.monotonic()
            (folder / name).mkdir()
            try:
                SCENES[name](windows, folder / name)
            except Exception:
                print(traceback.format_exc())
                findings.violations.append(f"the scene {name} has failed")
            else:
                findings.counts[name] += 1
            print(f"{name}: {'ok' if findings.counts[name] else 'FAILED'} after {time.monotonic() - began:.0f} s")
    return findings
