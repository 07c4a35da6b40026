"""`make frozen`: 100 answers whose worker is frozen in the middle, while readers follow them."""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from tools.drills.frozen.course import run_course

if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="loom-frozen-") as folder:
        sys.exit(0 if run_course(Path(folder), takeovers=int(sys.argv[1])).holds else 1)
