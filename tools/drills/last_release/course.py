"""Runs the tests in the release's tree, whose packages are replaced by today's."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Sequence
from pathlib import Path

from tests.compatibility.records import RECORDS, commit_of, read_released
from tests.fixtures.cli.processes import environ
from tests.fixtures.paths import ROOT
from tools.drills.findings import Findings
from tools.drills.last_release.judging import PLANTED, Judge, Outcome
from tools.drills.upgrade.releases import extract_release

HERE = Path(__file__).parent
FOLDERS = [f"tests/{tier}/{part}" for tier in ("unit", "integration", "system") for part in ("sdk", "cli")]
REPEATS_MAX = 50  # more failures aren't caused by a busy machine

NO_MUTANTS = "not (test_a_mutant or test_each_guard_is_needed or test_each_rule_is_needed)"
"""Leaves out the mutants in ordinary test files, too."""

PLANTED_CHANGE = "import loom\nloom.Context.continue_as_new = lambda *args: None\n"
"""The negative control: a Loom with all its names, whose workflows never continue as new."""


def run_course(folder: Path, paths: Sequence[str], workers: int, sample: bool) -> Findings:
    """Run the tests and the negative control, and judge each outcome."""
    record = RECORDS[-1]
    tree = _make_tree(commit_of(record), folder / "release")
    differences = tomllib.loads((HERE / "differences.toml").read_text("utf-8")).get(commit_of(record), [])
    judge = Judge(
        expected={test: each["reason"] for each in differences for test in each["tests"]},
        surface=read_released(record, "python"),
    )

    print(f"running the tests of {record.name} on today's source", flush=True)
    form = ["--sample"] if sample else []
    outcomes = _run_tests(tree, folder / "tests", f"-n{workers}", f"-k{NO_MUTANTS}", *form, *paths)

    # Some old tests have time limits, and can't be mended. A change of behaviour fails again when its test runs alone.
    failed = [each.test for each in outcomes.values() if judge.is_unexpected(each) and "::" in each.test]
    repeated = {}
    if 0 < len(failed) <= REPEATS_MAX:
        repeated = _run_tests(tree, folder / "repeats", *failed)
    findings = judge.assess((outcomes | repeated).values(), is_sample=sample)
    for outcome in repeated.values():
        if outcome.error is None:
            print(f"passed only when repeated: {outcome.test}")
            findings.counts["passed only when repeated"] += 1

    (tree / "planted_change.py").write_text(PLANTED_CHANGE)
    planted = _run_tests(tree, folder / "planted", "-pplanted_change", "tests/system/sdk/test_examples.py", "-kledger")
    findings.counts[PLANTED] = sum(map(judge.is_unexpected, planted.values()))
    return findings


def _make_tree(commit: str, folder: Path) -> Path:
    """Return a folder with the release's tests, tools, manual and examples, and with today's packages."""
    extract_release(commit, folder)
    for packages in ("shared", "services"):
        shutil.rmtree(folder / packages)
        (folder / packages).symlink_to(ROOT / packages)
    shutil.copy(HERE / "outcomes_plugin.py", folder)
    return folder


def _run_tests(tree: Path, stem: Path, *words: str) -> dict[str, Outcome]:
    """Return the outcome of each test by its id. Exits if pytest hasn't run all tests."""
    log, report = stem.with_suffix(".log"), stem.with_suffix(".json")
    command = [sys.executable, "-m", "pytest", "-q", "--tb=short", "--continue-on-collection-errors"]
    command += ["-poutcomes_plugin", f"--outcomes={report}"]
    command += ["--ignore-glob=*mutants.py"]  # these break Loom on purpose, so they hold no behaviour
    with log.open("w") as file:
        done = subprocess.run([*command, *words], cwd=tree, env=environ(), stdout=file, stderr=file, check=False)
    if done.returncode not in (0, 1) or not report.exists():
        sys.exit(f"pytest exited with code {done.returncode} before the end of the tests: read {log}")
    return {each["test"]: Outcome(**each) for each in json.loads(report.read_text("utf-8"))}
