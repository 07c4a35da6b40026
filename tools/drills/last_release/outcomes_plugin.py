"""A plugin of pytest that writes the outcome of each test as JSON.

It runs in the tree of a release, where `tests` and `tools` are the release's. So it imports neither.
"""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest

_FRAME = re.compile(r"^(\S+\.py):\d+: in ", re.MULTILINE)
_ERROR = re.compile(r"^E +(.+)(?:\nE.*)*", re.MULTILINE)

_outcomes: dict[str, dict[str, Any]] = {}


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the options `--outcomes` and `--sample`."""
    parser.addoption("--outcomes", type=Path, help="the file for the outcomes")
    parser.addoption("--sample", action="store_true", help="leave out the exhaustive variants")


def pytest_sessionstart(session: pytest.Session) -> None:
    """Choose the sample this late, because the release ignores `--variants` beside paths or `-k`."""
    if session.config.getoption("sample"):
        session.config.option.variants = "quick"


def pytest_collectreport(report: pytest.CollectReport) -> None:
    """Note a file or a folder that can't be imported, with the number of test functions that are lost."""
    if report.failed:
        path = Path(report.fspath)
        files = path.rglob("test_*.py") if path.is_dir() else [path]
        count = sum(file.read_text("utf-8").count("def test_") for file in files)
        _outcomes[report.nodeid] = _describe_failure(report) | {"count": count}


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    """Note the first failure among a test's setup, call and teardown."""
    outcome = _outcomes.setdefault(report.nodeid, {"test": report.nodeid})
    if report.failed and "error" not in outcome:
        outcome.update(_describe_failure(report))


def pytest_sessionfinish(session: pytest.Session) -> None:
    """Write the file, in the process that has the reports of all others."""
    if not hasattr(session.config, "workerinput"):
        session.config.getoption("outcomes").write_text(json.dumps(list(_outcomes.values()), indent=1))


def _describe_failure(report: pytest.CollectReport | pytest.TestReport) -> dict[str, Any]:
    """Read the last exception from the text, because exceptions don't leave the process that ran the test."""
    text = report.longreprtext
    errors = _ERROR.findall(text) or [text[-200:]]
    frames = _FRAME.findall(text) or [""]
    return {"test": report.nodeid, "error": errors[-1], "raised_in": frames[-1]}
