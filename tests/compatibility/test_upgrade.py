"""`make upgrade` needs the repository's history, which not every clone has."""

import pytest

from tools.drills.upgrade.releases import NoRelease, find_commit


def test_a_missing_loom_release_is_reported_with_the_command_that_fetches_it() -> None:
    """Otherwise the upgrade would compare nothing."""
    with pytest.raises(NoRelease, match="git fetch --unshallow"):
        find_commit("no/such/file")
