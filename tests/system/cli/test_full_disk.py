"""A command whose own output is lost fails. The output of steps may get lost, because they would otherwise repeat."""
# ruff: noqa: D103 - tests are named by what they check

import os
import re
import subprocess
from pathlib import Path

import pytest

from tests.fixtures.cli.processes import LOOM, PATIENCE_S, environ, loom, loom_dev

PROGRAM = """
import loom

@loom.job(retry=loom.Retry(1))
def mail() -> str:
    print("sending", flush=True)
    with open("ledger", "a") as ledger:
        ledger.write("sent")
    return "delivered"
"""
FULL = Path("/dev/full")
LOST = "loom: can't write the output (No space left on device)"


@pytest.fixture(scope="module")
def url(tmp_path_factory):
    with loom_dev(tmp_path_factory.mktemp("dev")) as (_, announced):
        yield announced["url"]


def run(folder, words, stdout, stderr=subprocess.PIPE, **variables):
    (folder / "jobs.py").write_text(PROGRAM)
    variables = environ(**{"PYTHONUNBUFFERED": "", **variables})
    return subprocess.run(
        [*LOOM, *words], cwd=folder, env=variables, stdout=stdout, stderr=stderr, text=True, timeout=PATIENCE_S
    )


@pytest.mark.parametrize("unbuffered", ["", "1"])
def test_a_lost_result_fails_the_command_but_not_the_job(tmp_path, url, unbuffered):
    with FULL.open("w") as full:
        ended = run(tmp_path, ["run", "jobs.py", "--start"], full, LOOM_URL=url, PYTHONUNBUFFERED=unbuffered)

    assert ended.returncode == 1
    assert LOST in ended.stderr
    assert (tmp_path / "ledger").read_text() == "sent"
    (execution_id,) = re.findall(r"loom result (mail-\w+)", ended.stderr)
    assert "delivered" in loom("result", execution_id, cwd=tmp_path, LOOM_URL=url).stdout


@pytest.mark.parametrize("line", ["--help", "list --help", "list --json", "docs jobs/jobs"])
def test_any_command_says_that_its_output_is_lost(tmp_path, url, line):
    with FULL.open("w") as full:
        ended = run(tmp_path, line.split(), full, LOOM_URL=url)

    assert ended.returncode == 1
    assert ended.stderr.startswith(LOST)
    assert len(ended.stderr.splitlines()) == 1


def test_the_exit_code_tells_if_stderr_is_on_the_same_disk(tmp_path):
    with FULL.open("w") as full:
        assert run(tmp_path, ["docs"], full, full).returncode == 1


def test_a_lost_log_does_not_fail_a_command_whose_result_arrives(tmp_path, url):
    with FULL.open("w") as full:
        ended = run(tmp_path, ["run", "jobs.py", "--start"], subprocess.PIPE, full, LOOM_URL=url)

    assert ended.returncode == 0
    assert "delivered" in ended.stdout


@pytest.mark.parametrize("line", ["run jobs.py --start", "docs"])
def test_a_reader_that_has_left_is_no_failure(tmp_path, url, line):
    """That is so after `| head -1`."""
    reader, writer = os.pipe()
    os.close(reader)

    ended = run(tmp_path, line.split(), writer, LOOM_URL=url)
    os.close(writer)

    assert ended.returncode == 0
    assert "can't write" not in ended.stderr
