"""`make neighbours`: harmful executions among fifty healthy ones on one worker, then the same without a quarantine."""

from __future__ import annotations

import shutil
import sys
import tempfile
from pathlib import Path

from loom_cli.frame.output import Output, TableBlock
from tools.drills.neighbours.course import CULPRITS, run
from tools.drills.neighbours.verdict import Findings

SECONDS = 480  # limit; a run ends when nothing changes any more, after about two minutes


def draw(findings: Findings, title: str) -> TableBlock:
    """Return a table with a row for the healthy executions and one for each harmful one."""
    healthy = len(findings.healthy)
    rows = [(f"{healthy} healthy", f"{findings.completed} completed", f"a step ran at most {findings.most_runs} times")]
    rows += [(name, findings.ends[name].shown, findings.ends[name].why) for name in findings.culprits]
    return TableBlock(("execution", "state", "why"), tuple(rows), title)


def main() -> int:
    """Return 0 if the quarantine protects every healthy execution, and they suffer without it."""
    output, folder = Output(), Path(tempfile.mkdtemp(prefix="loom-neighbours-"))
    found = {}
    for title, alone in (("With a quarantine", True), ("Without a quarantine", False)):
        place = folder / title.partition(" ")[0].lower()
        place.mkdir()
        found[alone] = run(place, healthy=50, parents=10, culprits=tuple(CULPRITS), seconds=SECONDS, alone=alone)
        output.result(
            None, draw(found[alone], f"{title}: {found[alone].seconds:.0f} s, {found[alone].crashes} crashes")
        )
    holds, breaks = found[True].hold, not found[False].hold
    kept, broken = (
        "only harmful executions are blocked",
        "A HEALTHY EXECUTION WAS HARMED, or a harmful one isn't blocked",
    )
    control = "detected the missing quarantine" if breaks else "FAILED TO DETECT THE MISSING QUARANTINE"
    output.note(f"{kept if holds else broken} · negative control {control}")
    if not holds:
        output.note(f"the logs and databases are in {folder}")
        return 1
    shutil.rmtree(folder)
    return 0 if breaks else 1


if __name__ == "__main__":
    sys.exit(main())
