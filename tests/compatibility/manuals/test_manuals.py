"""Programs keep working: the examples and the manual of the last release run on today's code."""

import pytest

from tests.compatibility.manuals.running import QUICK, unpack_manual, why_failing


def test_programs_without_a_server_run(tmp_path):
    """The drill `slow` runs the others."""
    unpack_manual(tmp_path)

    if output := why_failing(tmp_path, "-o", f"python_files={' '.join(QUICK)}"):
        pytest.fail(output, pytrace=False)


def test_a_changed_behaviour_is_noticed(tmp_path):
    """Negative control: a Loom that has all its names, but never continues as new."""
    unpack_manual(tmp_path)
    (tmp_path / "conftest.py").write_text("import loom\nloom.Context.continue_as_new = lambda *args: None")

    assert "1 failed, 1 passed" in why_failing(tmp_path, "-o", "python_files=test_examples.py", "-k", "hello or ledger")
