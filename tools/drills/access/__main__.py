"""Try every route without access, then do the same with access control off, which must be noticed."""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from tools.drills.access.matrix import ask_everywhere
from tools.drills.findings import Findings


def main() -> int:
    """Return 0 if every request was refused and changed nothing, and if the control was noticed."""
    closed, open_ = _ask(dev=False), _ask(dev=True)
    holes, cells = len(open_.violations), open_.counts["cells"]
    print(closed, f"negative control, with access control off: cells {cells} · violations {holes}", sep="\n")
    return int(not closed.holds or holes < cells)


def _ask(*, dev: bool) -> Findings:
    with tempfile.TemporaryDirectory(prefix="loom-access-") as folder:
        return ask_everywhere(Path(folder), dev=dev)


if __name__ == "__main__":
    sys.exit(main())
