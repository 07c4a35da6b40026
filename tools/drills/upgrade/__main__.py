"""`make upgrade`: a rolling upgrade from an earlier version to this one, under load."""

from __future__ import annotations

import shutil
import sys
import tempfile
import time
from pathlib import Path

from tools.drills.upgrade.course import upgrade
from tools.drills.upgrade.releases import NoRelease, extract_release

SHOWN = 10
_BEGAN = time.monotonic()


def say(text: str) -> None:
    """Print a line with the time since the beginning."""
    print(f"{time.monotonic() - _BEGAN:5.0f} s  {text}", flush=True)


def main() -> int:
    """Return 0 if nothing failed or was lost and the negative control worked, 2 without the earlier version."""
    folder = Path(tempfile.mkdtemp(prefix="loom-upgrade-"))
    try:
        release = extract_release(folder / "release")
    except NoRelease as why:
        print(why, file=sys.stderr)
        return 2
    findings = upgrade(release, folder, say)
    for line in (*findings.failed[:SHOWN], *findings.lost[:SHOWN]):
        print(f"  {line}")
    print(f"negative control: the wrong API path was {'detected' if findings.noticed else 'NOT DETECTED'}")
    print(findings)
    if findings.holds:
        shutil.rmtree(folder)
        return 0
    print(f"The upgrade failed a check; the logs are in {folder}")
    return 1


if __name__ == "__main__":
    sys.exit(main())
