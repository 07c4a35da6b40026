"""The examples and the manual of each release run on today's code, also those that need processes or Postgres.

Each takes minutes. Their folder sorts first, or one process would run them alone at the end of the drill.
"""

import pytest

from tests.compatibility.manuals.running import unpack_manual, why_failing
from tests.compatibility.records import RECORDS

BETWEEN = [pytest.param(record, marks=pytest.mark.exhaustive) for record in RECORDS[1:-1]]
"""Each manual repeats most programs of the one before, so a release only runs the oldest and the newest."""


@pytest.mark.parametrize("record", [RECORDS[0], *BETWEEN, RECORDS[-1]], ids=lambda record: record.name)
def test_programs_of_a_release_run(record, tmp_path):
    """tests/long/agents/test_releases.py runs those that need agent frameworks."""
    unpack_manual(record, tmp_path)

    if output := why_failing(tmp_path, "--ignore=tests/long"):
        pytest.fail(output, pytrace=False)
