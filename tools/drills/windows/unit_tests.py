"""Quick unit tests of the SDK, on Windows and against the installed wheel."""

from __future__ import annotations

from pathlib import Path

from tests.fixtures.paths import ROOT
from tools.drills.windows.terminals import Program, Shell
from tools.drills.windows.wine import Windows

WITHIN_S = 3600
TESTS = ROOT / "tests/unit/sdk"

FOLDERS = ("client", "testing", "wire", "worker/event_loop", "worker/isolation", "worker/leases", "worker/step_calls")
"""The folders whose tests run."""

WITH_BACKSLASHES = (
    "client/values/test_values_arrive.py::test_values_keep_the_json_of_earlier_releases[WindowsPath]",
    "client/values/test_values_law.py::test_generated_values_arrive_with_their_type_and_data",
    "client/values/test_windows_paths.py::test_other_backslashes_stay",
)


def run_unit_tests(windows: Windows, folder: Path) -> None:
    """Run the tests, and name the files that are left out."""
    paths = [f"tests/unit/sdk/{each}" for each in FOLDERS]
    for file in sorted(TESTS.rglob("test_*.py")):
        name = file.relative_to(TESTS).as_posix()
        if reason := _why_left_out(name):
            print(f"left out: {name}, because {reason}")
            if name.startswith(FOLDERS):
                paths.append(f"--ignore=tests/unit/sdk/{name}")
    for name in WITH_BACKSLASHES:
        print(f"left out: {name}, because it expects a Path to be stored as `str` prints it")
        paths.append(f"--deselect=tests/unit/sdk/{name}")
    options = ["-p", "tools.drills.windows.unix_stand_ins", "-p", "no:cacheprovider", "--variants", "quick", "-q"]
    shell = Shell(ROOT, windows.environ).export(PYTHONUTF8="1")  # the tests read their files without an encoding
    with Program(shell, *windows.python, "-m", "pytest", *options, *paths) as tests:
        code = tests.finish(WITHIN_S)
        (folder / "output.txt").write_text(tests.text)
        assert code == 0
    print(tests.text.strip().splitlines()[-1])


def _why_left_out(name: str) -> str | None:
    if name == "client/values/test_libraries.py":
        return "NumPy calls `crealf`, which Wine 8 lacks"
    if name == "worker/isolation/test_memory.py":
        return "it reads the memory limits of Linux"
    if name.endswith("mutants.py"):
        return "mutants only check the other tests"
    if not name.startswith(FOLDERS):
        return "its folder isn't known to pass under Wine"
    return None
