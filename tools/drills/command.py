"""The command line of a drill: its options, the folder of its logs, its summary and its exit code."""

from __future__ import annotations

import shutil
import sys
import tempfile
from argparse import ArgumentDefaultsHelpFormatter, ArgumentParser
from collections.abc import Callable
from pathlib import Path
from typing import NoReturn

from tools.drills.findings import Findings


class Command(ArgumentParser):
    """The parser of a drill's options, which also runs the drill."""

    def __init__(self, name: str, description: str | None) -> None:
        super().__init__(prog=name, description=description, formatter_class=ArgumentDefaultsHelpFormatter)

    def run(self, course: Callable[..., Findings]) -> NoReturn:
        """Call `course(folder, **options)`, and exit with 0 if its findings hold. Otherwise keep the folder."""
        options = vars(self.parse_args())
        folder = Path(tempfile.mkdtemp(prefix=f"loom-{self.prog}-"))
        print(f"the logs are in {folder}", flush=True)
        findings = course(folder, **options)
        print(findings, flush=True)
        if not findings.holds:
            sys.exit(f"the drill failed; its logs stay in {folder}")
        shutil.rmtree(folder)
        sys.exit(0)
