"""Hosts go silent, as behind a broken switch. Healthy work must go on, and an outside checker judges the fence."""

from __future__ import annotations

import pickle
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

from tests.fixtures.paths import ROOT
from tools.drills.command import Command
from tools.drills.findings import Findings
from tools.drills.network import verdicts
from tools.drills.network.duels import DUELS
from tools.drills.network.lab import ISOLATED
from tools.drills.network.parts import FINDINGS, PLAN, SITES, Plan
from tools.drills.network.scenes import SCENES
from tools.drills.upgrade.releases import extract_release

FAULT_S = 90
SHORT_FAULT_S = 45  # longer than every bound of a standstill, and than the probes need to end a session
LEFT_OUT = {"store-cut", "library-failover"}
"""The short form must end within 20 minutes, and has a harder variant of each of these scenes."""


def run_parts(folder: Path, *, only: Sequence[str] | None, short: bool, release: str | None, seed: int) -> Findings:
    """Run each part that has a chosen scene, in namespaces of its own."""
    if only:
        chosen = set(only)
    elif short:
        chosen = {*SCENES, *DUELS} - LEFT_OUT
    else:
        chosen = {*SCENES, *DUELS}
    python_path = extract_release(release, folder / "release").python_path if release else str(ROOT)
    checker = verdicts.build_checker(folder) if chosen.intersection(DUELS) else None
    parts = {site: [name for name in SCENES if SCENES[name].site == site and name in chosen] for site in SITES}
    parts |= {duel: [duel] for duel in DUELS if duel in chosen}
    findings = Findings(needed=tuple(sorted(chosen)))
    for part, scenes in parts.items():
        if scenes:
            fault_s = SHORT_FAULT_S if short else FAULT_S
            plan = Plan(part=part, scenes=scenes, fault_s=fault_s, python_path=python_path, checker=checker, seed=seed)
            _run_part(folder / part, plan, findings)
    return findings


def _run_part(folder: Path, plan: Plan, findings: Findings) -> None:
    folder.mkdir()
    (folder / PLAN).write_bytes(pickle.dumps(plan))
    done = subprocess.run([*ISOLATED, sys.executable, "-u", "-m", "tools.drills.network.parts", folder], check=False)
    if done.returncode:
        findings.violations.append(f"the part {plan.part} has exited with code {done.returncode}")
        return
    found: Findings = pickle.loads((folder / FINDINGS).read_bytes())
    findings.counts += found.counts
    findings.violations += found.violations


if __name__ == "__main__":
    command = Command("network", __doc__)
    command.add_argument("--only", nargs="+", choices=[*SCENES, *DUELS], metavar="SCENE", help="any of %(choices)s")
    command.add_argument("--short", action="store_true", help=f"play fewer scenes, with faults of {SHORT_FAULT_S} s")
    command.add_argument("--release", metavar="COMMIT", help="run the processes of this release instead")
    command.add_argument("--seed", type=int, default=0, help="the seed of the rivals' faults")
    command.run(run_parts)
