"""`make receipts`: 1,000 steps with a transaction, whose workers are killed and frozen around the commit."""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from tools.drills.receipts.course import run_course

if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="loom-receipts-") as folder:
        sys.exit(0 if run_course(Path(folder), steps=int(sys.argv[1])) else 1)
