"""`make access`: try every route without access, then do the same with access control off, which must be noticed."""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from tools.drills.access.matrix import Findings, ask_everywhere


def main() -> int:
    """Return 0 if every request was refused and changed nothing, and if the control was noticed."""
    closed, open_ = _ask(dev=False), _ask(dev=True)
    for hole in closed.holes:
        print(f"HOLE {hole}")
    print(closed)
    print(f"negative control, with access control off: {open_}")
    return int(bool(closed.holes) or len(open_.holes) < open_.cells)


def _ask(*, dev: bool) -> Findings:
    with tempfile.TemporaryDirectory(prefix="loom-access-") as folder:
        return ask_everywhere(Path(folder), dev=dev)


if __name__ == "__main__":
    sys.exit(main())
