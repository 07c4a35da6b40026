import os
import re
import subprocess

import pytest

from tests.fixtures.paths import ROOT


@pytest.mark.parametrize(
    ("failing", "code", "last"),
    [
        ("none", 0, "make test-system"),
        ("test", 7, "make test (failed)"),
        ("check", 7, "check_beside_docs_and_versions (failed)"),
        ("docs", 7, "check_beside_docs_and_versions (failed)"),
    ],
)
def test_ci_prints_its_times_and_stops_at_a_failure(tmp_path, failing, code, last):
    """The timing must not swallow an exit code."""
    (tmp_path / "make").write_text(f'#!/bin/sh\n[ "$1" != {failing} ] || exit 7\n')
    (tmp_path / "make").chmod(0o755)

    done = subprocess.run(
        [ROOT / ".ci/run"], env={"PATH": f"{tmp_path}:{os.environ['PATH']}"}, capture_output=True, text=True
    )

    parts = re.findall(r"\d:\d\d  (.+)", done.stdout.partition("\n\n")[2])
    assert (done.returncode, parts[0], parts[-2:]) == (code, "make demo", [last, "in all"])
