"""The manual in a wheel that was built from the source distribution, and the files of `loom new --test`."""

import os
import subprocess
import sys
import tarfile
import zipfile

from hatchling.builders.sdist import SdistBuilder
from hatchling.builders.wheel import WheelBuilder

from tests.fixtures.cli.processes import loom
from tests.fixtures.paths import ROOT


def test_the_wheel_has_the_same_manual_as_the_repository(tmp_path):
    """It also has the tutorial's files, and none of the pages for contributors."""
    with tarfile.open(next(SdistBuilder(str(ROOT)).build(directory=str(tmp_path)))) as sdist:
        sdist.extractall(tmp_path / "source", filter="data")
    (source,) = (tmp_path / "source").iterdir()
    with zipfile.ZipFile(
        next(WheelBuilder(str(source)).build(directory=str(tmp_path), versions=["standard"]))
    ) as wheel:
        wheel.extractall(tmp_path / "site")
        names = wheel.namelist()

    def run_installed(*words):
        environ = os.environ | {"PYTHONPATH": str(tmp_path / "site")}
        command = [sys.executable, "-m", "loom", "docs", *words]
        return subprocess.run(command, cwd=tmp_path, env=environ, capture_output=True, text=True, check=True).stdout

    folder = run_installed("examples/tutorial").strip()
    assert folder.startswith(str(tmp_path / "site"))
    assert "test_orders.py" in os.listdir(folder)
    for words in ([], ["README"], ["rate", "limit"]):
        assert run_installed(*words) == loom("docs", *words, cwd=tmp_path).stdout
    assert [name for name in names if "/adr/" in name or name.endswith((".png", ".pyc"))] == []


def test_the_tests_that_loom_new_writes_pass(tmp_path):
    """A workflow and a job share the conftest.py."""
    for words in (["hello"], ["welcome", "--job"]):
        assert loom("new", *words, "--test", cwd=tmp_path).returncode == 0

    tested = subprocess.run([sys.executable, "-m", "pytest"], cwd=tmp_path, capture_output=True, text=True, check=False)

    assert "2 passed" in tested.stdout
