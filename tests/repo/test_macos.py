"""Loom also runs on macOS, where nothing of this repository is tested. `make check` type-checks the source for it."""

import re
import subprocess
import sys
from pathlib import Path

from tests.fixtures.paths import ROOT
from tests.repo.tree import read_texts

ONLY_LINUX = re.compile(r"\b(proc|sys/fs)/|SOCK_SEQPACKET")
"""Folders that only Linux has, and a socket type that macOS defines but doesn't support. Type checkers miss both."""


def list_unguarded(texts: dict[str, str]) -> list[str]:
    """Return the modules that need Linux and never check the platform."""
    return [path for path, text in texts.items() if ONLY_LINUX.search(text) and "sys.platform" not in text]


def test_shipped_modules_that_need_linux_check_the_platform() -> None:
    """On a Mac, a worker would fail in the one situation that needs the module."""
    shipped = {path: text for path, text in read_texts(".py") if "/src/" in path}

    assert list_unguarded(shipped) == []


def test_module_without_a_check_of_the_platform_is_detected() -> None:
    """A module that reads /proc is detected, unless it checks the platform."""
    read = 'Path("/proc/meminfo").read_text()'

    assert list_unguarded({"bad.py": read, "good.py": f'if sys.platform == "linux":\n    {read}'}) == ["bad.py"]


def test_type_checker_detects_functions_that_macos_lacks(tmp_path: Path) -> None:
    """Negative control for `make check`: without a check of the platform, mypy refuses functions of Linux."""
    checking = [sys.executable, "-m", "mypy", "--platform=darwin", f"--cache-dir={tmp_path}"]
    code = "import os, sys\nif sys.platform == 'linux':\n    os.sched_yield()\nos.sched_getaffinity(0)\n"

    found = subprocess.run([*checking, "-c", code], cwd=tmp_path, capture_output=True, text=True, check=False)

    assert "--platform=darwin" in (ROOT / "Makefile").read_text("utf-8")
    assert re.findall(r":(\d+): error", found.stdout) == ["4"]
