"""Programs keep working: the examples and the manual of releases run on today's code."""

import pytest

from tests.compatibility.manuals.running import QUICK, unpack_manual, why_failing
from tests.compatibility.records import RECORDS


@pytest.mark.parametrize("record", [RECORDS[0], RECORDS[-1]], ids=lambda record: record.name)
def test_programs_without_a_server_run(record, tmp_path):
    """The releases between have nearly the same programs. The drill `slow` runs all of them."""
    unpack_manual(record, tmp_path)

    if output := why_failing(tmp_path, "-o", f"python_files={' '.join(QUICK)}"):
        pytest.fail(output, pytrace=False)


def test_a_changed_behaviour_is_noticed(tmp_path):
    """Negative control: a Loom that has all its names, but never continues as new."""
    unpack_manual(RECORDS[0], tmp_path)
    (tmp_path / "conftest.py").write_text("import loom\nloom.Context.continue_as_new = lambda *args: None")

    assert "1 failed, 1 passed" in why_failing(tmp_path, "tests/sdk/test_examples.py", "-k", "hello or ledger")
