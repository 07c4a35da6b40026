"""Upgrade from a release to today's version, on SQLite, for jobs on Postgres, and for the services."""

from __future__ import annotations

import shutil
import sys
import tempfile
import time
from argparse import ArgumentParser
from pathlib import Path

from tests.compatibility.records import RECORDS, commit_of
from tools.drills.upgrade.course import upgrade
from tools.drills.upgrade.folder import upgrade_folder
from tools.drills.upgrade.jobs import upgrade_jobs
from tools.drills.upgrade.releases import NoRelease, extract_release

SHOWN = 10
_BEGAN = time.monotonic()


def say(text: str) -> None:
    """Print a line with the time since the beginning."""
    print(f"{time.monotonic() - _BEGAN:5.0f} s  {text}", flush=True)


def main() -> int:
    """Return 0 if nothing failed or was lost and the negative controls worked, 2 without the release."""
    parser = ArgumentParser(prog="make drill NAME=upgrade")
    newest = commit_of(RECORDS[-1])
    parser.add_argument("revision", nargs="?", default=newest, help=f"tag or commit of the release (default: {newest})")
    revision = parser.parse_args().revision
    folder = Path(tempfile.mkdtemp(prefix="loom-upgrade-"))
    try:
        release = extract_release(revision, folder / "release")
    except NoRelease as why:
        print(why, file=sys.stderr)
        return 2
    print(f"Upgrading from {release.name}. The logs are in {folder}")
    for store in ("sqlite", "jobs", "postgres"):
        (folder / store).mkdir()

    faults = upgrade_folder(release, folder / "sqlite", say)
    print(*(f"  {line}" for line in faults[:SHOWN]), f"SQLite: failed {len(faults)}", sep="\n")

    if release.has_web_processes:
        of_jobs = upgrade_jobs(release, folder / "jobs", say)
        print(f"Jobs on Postgres:\n{of_jobs}")
        faults += [*of_jobs.violations, *of_jobs.missing]

    findings = upgrade(release, folder / "postgres", say)
    print(f"Postgres:\n{findings}")

    if findings.holds and not faults:
        shutil.rmtree(folder)
        return 0
    print(f"The upgrade failed a check; the logs are in {folder}")
    return 1


if __name__ == "__main__":
    sys.exit(main())
