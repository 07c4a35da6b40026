"""The exit code of a drill, and the fate of its logs."""

import tempfile

import pytest

from tools.drills.command import Command
from tools.drills.findings import Findings


@pytest.mark.parametrize(("words", "is_failed"), [([], False), (["a row is lost"], True)])
def test_only_a_failed_drill_exits_with_an_error_and_keeps_its_logs(words, is_failed, tmp_path, monkeypatch):
    """The course gets its options by name."""
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    monkeypatch.setattr("sys.argv", ["drill", *words])
    command = Command("drill", None)
    command.add_argument("violations", nargs="*")

    with pytest.raises(SystemExit) as ended:
        command.run(lambda folder, violations: Findings((), violations=violations))

    assert bool(ended.value.code) is is_failed
    assert any(tmp_path.iterdir()) is is_failed
