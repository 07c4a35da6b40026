"""The quick unit tests of the SDK, on Windows and against the installed wheel."""

from __future__ import annotations

from pathlib import Path

from tests.fixtures.paths import ROOT
from tools.drills.windows.terminals import Program, Shell
from tools.drills.windows.wine import Windows

WITHIN_S = 3600

LEFT_OUT: dict[str, str] = {}
"""The reason for each file or test of tests/unit/sdk that doesn't run."""


def run_unit_tests(windows: Windows, folder: Path) -> None:
    """Run the tests, and name those that are left out."""
    words = ["-p", "tools.drills.windows.unix_stand_ins", "-p", "no:cacheprovider", "--variants", "quick", "-q"]
    for name, reason in LEFT_OUT.items():
        print(f"left out: {name}, because {reason}")
        words.append(f"--deselect=tests/unit/sdk/{name}" if "::" in name else f"--ignore=tests/unit/sdk/{name}")
    shell = Shell(ROOT, windows.environ).export(PYTHONUTF8="1")  # the tests read their files without an encoding
    with Program(shell, *windows.python, "-m", "pytest", *words, "tests/unit/sdk") as tests:
        code = tests.finish(WITHIN_S)
        (folder / "output.txt").write_text(tests.text)
        assert code == 0
    print(tests.text.strip().splitlines()[-1])
