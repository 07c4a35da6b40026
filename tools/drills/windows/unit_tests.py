"""The quick unit tests of the SDK, on Windows and against the installed wheel."""

from __future__ import annotations

import re
from pathlib import Path

from tests.fixtures.paths import ROOT
from tools.drills.windows.terminals import Program, Shell
from tools.drills.windows.wine import Windows

WITHIN_S = 1800
TESTS = ROOT / "tests/unit/sdk"

FILES_AT_ONCE = 30
"""The files of one process. Wine's heap gets slower the longer a process runs, so a single one would take longer."""

_BACKSLASHES = "it expects a Path to be stored as `str` prints it"
LEFT_OUT = {
    "client/values/test_columns.py::test_a_path_or_a_private_attribute_does_not_leave_its_models_to_the_walk[path]": (
        "only the paths of Unix have a column"
    ),
    "client/values/test_values_arrive.py::test_values_keep_the_json_of_earlier_releases[WindowsPath]": _BACKSLASHES,
    "client/values/test_values_law.py::test_generated_values_arrive_with_their_type_and_data": _BACKSLASHES,
    "client/values/test_windows_paths.py::test_other_backslashes_stay": _BACKSLASHES,
    "worker/step_calls/test_shared_state.py::test_a_change_that_is_the_same_for_all_jobs_goes_on[fork]": (
        "Windows can't fork"
    ),
    "worker/test_process_parts.py::test_the_containers_limit_counts_and_not_the_nodes_cores": "only Linux has cgroups",
}
"""Single tests that can't pass on Windows, each with the reason."""


def run_unit_tests(windows: Windows, folder: Path) -> None:
    """Run the tests, and name those that are left out."""
    files = []
    for file in sorted(TESTS.rglob("test_*.py")):
        name = file.relative_to(TESTS).as_posix()
        if reason := _why_left_out(name):
            print(f"left out: {name}, because {reason}")
        else:
            files.append(f"tests/unit/sdk/{name}")
    options = ["-p", "tools.drills.windows.unix_stand_ins", "-p", "no:cacheprovider", "--variants", "quick", "-q"]
    for name, reason in LEFT_OUT.items():
        print(f"left out: {name}, because {reason}")
        options.append(f"--deselect=tests/unit/sdk/{name}")

    shell = Shell(ROOT, windows.environ).export(PYTHONUTF8="1")  # the tests read their files without an encoding
    passed, failures = 0, []
    for first in range(0, len(files), FILES_AT_ONCE):
        # Files among the arguments would run with all their variants.
        paths = f"testpaths={' '.join(files[first : first + FILES_AT_ONCE])}"
        with Program(shell, *windows.python, "-m", "pytest", *options, "-o", paths) as tests:
            code = tests.finish(WITHIN_S)
        passed += sum(map(int, re.findall(r"(?m)^(?:\d+ failed, )?(\d+) passed", tests.text)))
        if code != 0:
            failures.append(tests.text)
    print(f"{passed} tests have passed")
    assert not failures, "\n".join(failures)


def _why_left_out(name: str) -> str | None:
    if name == "client/values/test_libraries.py":
        return "NumPy calls `crealf`, which Wine 8 lacks"
    if name == "worker/isolation/test_memory.py":
        return "it reads the memory limits of Linux"
    if name.endswith("mutants.py"):
        return "mutants only check the other tests"
    return None
