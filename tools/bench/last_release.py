"""The releases with which benchmarks compare today's code. They come from the repository's history."""

from __future__ import annotations

import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.fixtures.paths import ROOT

COMMITS = {"0.6.0": "7dc88f63", "0.7.0": "408a5109", "0.8.0": "60b99185", "0.9.0": "95083083"}
*_, VERSION = COMMITS


@contextmanager
def extracted_release(version: str = VERSION) -> Iterator[Path]:
    """Yield a temporary tree with the release's packages and the fixtures of its tests."""
    with tempfile.TemporaryDirectory(prefix="loom-release-") as tree:
        command = ["git", "archive", COMMITS[version], "shared", "services", "tests/fixtures"]
        archive = subprocess.check_output(command, cwd=ROOT)
        subprocess.run(["tar", "-x", "-C", tree], input=archive, check=True)
        yield Path(tree)
