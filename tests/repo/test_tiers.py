"""Each test file belongs to exactly one of the targets that run tests."""

import re
import subprocess
from pathlib import PurePosixPath

from tests.fixtures.paths import ROOT
from tests.repo.tree import list_files, read_texts

TARGETS = ("check", "test", "test-system", "test-long")
RUN = re.compile(r'^\S*pytest .*testpaths="([^"]+)"(?!.*--variants (?:exhaustive|release))', re.MULTILINE)
"""A run of pytest. One that begins with a variable, or takes the exhaustive variants, adds examples: not counted."""


def read_paths(target):
    """Return the files and folders whose tests a target runs."""
    dry_run = ["make", "--dry-run", target, "ARGS="]
    commands = subprocess.run(dry_run, cwd=ROOT, check=True, capture_output=True, text=True).stdout
    return [path for paths in RUN.findall(commands) for path in paths.split()]


def find_misplaced(files, paths):
    """Return the test files that are run never or twice, with the paths that contain them."""
    tests = [file for file in map(PurePosixPath, files) if file.match("test_*.py")]
    found = {str(file): [path for path in paths if file.is_relative_to(path)] for file in tests}
    return {file: containing for file, containing in found.items() if len(containing) != 1}


def test_each_test_file_belongs_to_exactly_one_target():
    """A test that no target runs proves nothing."""
    files = set(list_files()) - {
        "examples/tutorial/test_orders.py",
        "examples/django_shop/test_shop.py",
        "examples/fastapi_exports/test_app.py",
        "examples/flask_exports/test_app.py",
    }  # run by other tests

    assert find_misplaced(files, [path for target in TARGETS for path in read_paths(target)]) == {}


def test_exhaustive_variants_run_with_the_system_tests():
    """A variant that `make test` leaves out must run somewhere."""
    dry_run = ["make", "--dry-run", "test-system", "ARGS="]
    *_, command = subprocess.run(dry_run, cwd=ROOT, check=True, capture_output=True, text=True).stdout.splitlines()
    marking = re.compile(r"\bmark\b.*\bexhaustive\b|\bimport\b.*\beach_case\b")
    folders = tuple(read_paths("test"))
    quick = [(path, text) for path, text in read_texts(".py") if path.startswith(folders)]

    marked = {path for path, text in quick if marking.search(text)} - {"tests/conformance/samples.py"}

    assert command.endswith("--variants exhaustive")
    assert marked == set(re.findall(r"tests/\S+\.py", command))


def test_exhaustive_variants_of_system_tests_run_with_the_slow_tests():
    """A variant that `make test-system` leaves out must run somewhere."""
    dry_run = ["make", "--dry-run", "drill-slow", "ARGS="]
    *_, other, command = subprocess.run(
        dry_run, cwd=ROOT, check=True, capture_output=True, text=True
    ).stdout.splitlines()
    for_release = {
        path for path, text in read_texts(".py") if re.search(r"^@pytest.mark.*for_release", text, re.MULTILINE)
    }

    assert command.endswith("--variants exhaustive")
    assert re.findall(r"tests/\w+", command) == read_paths("test-system")
    assert other.endswith("--variants release")
    assert for_release <= set(re.findall(r"tests/\S+\.py", other))


def test_misplaced_test_file_is_detected():
    """A file outside every tier is detected, and so is one that two targets run."""
    files = ["tests/a/test_once.py", "tests/b/test_twice.py", "tests/ab/test_never.py", "tests/ab/helper.py"]

    misplaced = find_misplaced(files, ["tests/a", "tests/b", "tests/b"])

    assert misplaced == {"tests/b/test_twice.py": ["tests/b", "tests/b"], "tests/ab/test_never.py": []}
