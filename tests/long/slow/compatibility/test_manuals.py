"""The examples and the manual of the last release run on today's code, also those that need processes or Postgres.

They take minutes. Their folder sorts first, or one process would run them alone at the end of the drill.
"""

import pytest

from tests.compatibility.manuals.running import unpack_manual, why_failing


def test_programs_of_the_last_release_run(tmp_path):
    """tests/long/agents/test_releases.py runs those that need agent frameworks."""
    unpack_manual(tmp_path)

    if output := why_failing(tmp_path, "--ignore=tests/long"):
        pytest.fail(output, pytrace=False)
