"""The reports of finished parts, in a file with one line for each, so that a later run can leave these parts out."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path

from tools.drills.interleavings.parts import Part, Report

SOURCES = ("shared/*/src", "services/*/src", "tests/fixtures", "tools/drills/interleavings")
"""The folders whose files can change a report."""
SUFFIXES = (".py", ".sql", ".toml")


class Journal:
    """The reports of all runs with the same `conditions`. Each other set of conditions has another file."""

    def __init__(self, folder: Path, *conditions: object) -> None:
        folder.mkdir(parents=True, exist_ok=True)
        self.file = folder / f"{_digest(repr(conditions).encode())}.jsonl"
        self.file.touch()

    def add(self, report: Report) -> None:
        """Record the report. The line break comes first, to end a line that a killed run has left unfinished."""
        with self.file.open("a") as file:
            file.write(f"\n{json.dumps(asdict(report))}")

    def read(self) -> Iterator[Report]:
        """Yield the reports, the oldest first."""
        for line in self.file.read_bytes().splitlines():
            with suppress(ValueError):  # an unfinished line
                members = json.loads(line)
                yield Report(**members | {"part": Part(*members["part"])})

    def clear(self) -> None:
        self.file.write_bytes(b"")


def digest_sources(root: Path) -> str:
    """Return a digest of the code that the drill runs, committed or not, and of its requirements."""
    files = [file for folder in SOURCES for suffix in SUFFIXES for file in root.glob(f"{folder}/**/*{suffix}")]
    files.append(root / "tools/pins/dev.txt")
    return _digest("".join(f"{file.relative_to(root)} {_digest(file.read_bytes())}" for file in sorted(files)).encode())


def _digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:16]
