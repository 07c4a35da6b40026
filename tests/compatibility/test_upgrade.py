"""`make drill NAME=upgrade` needs the repository's history, which not every clone has."""

import pytest

from tools.drills.upgrade.releases import NoRelease, extract_release


def test_a_missing_loom_release_is_reported_with_the_command_that_fetches_it(tmp_path) -> None:
    """Otherwise the upgrade would compare nothing."""
    with pytest.raises(NoRelease, match="git fetch --unshallow"):
        extract_release("no-such-release", tmp_path)
