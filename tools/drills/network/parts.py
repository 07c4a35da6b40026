"""The first process in the namespaces of one part of the drill. The kernel ends all others when this one exits."""

from __future__ import annotations

import asyncio
import pickle
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from tools.drills.findings import Findings
from tools.drills.network.course import play_scenes
from tools.drills.network.duels import DUELS, play_duel
from tools.drills.network.lab import Lab
from tools.drills.network.scenes import SCENES
from tools.drills.network.sites import Library, Services

SITES = {"services": Services, "library": Library}
PLAN = "plan.pickle"
FINDINGS = "findings.pickle"


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """`part`: a site or a duel. `python_path`: where its processes find Loom. `checker`: the program of `model`."""

    part: str
    scenes: Sequence[str]
    fault_s: int
    python_path: str
    checker: Path | None
    seed: int


async def play(folder: Path, plan: Plan) -> Findings:
    """Play the part. Its logs go to the folder."""
    lab = Lab(folder, plan.python_path)
    if plan.part in DUELS:
        assert plan.checker is not None
        return await play_duel(Services(lab), plan.part, plan.fault_s, plan.checker, plan.seed)
    return await play_scenes(SITES[plan.part](lab), {name: SCENES[name] for name in plan.scenes}, plan.fault_s)


if __name__ == "__main__":
    given = Path(sys.argv[1])
    findings = asyncio.run(play(given, pickle.loads((given / PLAN).read_bytes())))
    (given / FINDINGS).write_bytes(pickle.dumps(findings))
