import os
import sys
from pathlib import Path

import pytest

from tools.drills.release.quick_start import README, Broken, list_commands, run


def test_make_dist_runs_the_commands_of_the_readme() -> None:
    """`make dist` follows the quick start, from a new file to its result."""
    commands = list_commands(README.read_text("utf-8"))

    assert commands[0] == "loom new hello"
    assert commands[-1] == "loom start hello --wait"


def test_command_with_another_exit_code_is_detected(tmp_path: Path) -> None:
    """`make dist` fails if a command does."""
    failing = [sys.executable, "-c", "raise SystemExit(3)"]

    assert run(failing, tmp_path, os.environ, code=3) == ""
    with pytest.raises(Broken, match="exit code 3 instead of 0"):
        run(failing, tmp_path, os.environ)
