"""Pythons from conda-forge. `python3 -m tools.pythons` prints the path of the one that has the image's version.

It prints nothing if that Python can't be had. This file runs before anything is installed, so it only needs the
standard library.
"""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

from tests.fixtures.caches import cache_folder, lock_folder
from tests.fixtures.paths import ROOT


def main() -> None:
    """Print the path, or on stderr why there is none."""
    (version,) = re.findall(r"^ARG BASE=python:([\d.]+)", (ROOT / "Dockerfile").read_text("utf-8"), re.MULTILINE)
    try:
        print(install_from_conda_forge(version))
    except (OSError, subprocess.CalledProcessError) as error:
        print(f"micromamba can't install Python {version} ({error}), so this machine's Python runs", file=sys.stderr)


def install_from_conda_forge(version: str) -> Path:
    """Return the interpreter in Loom's cache. Raises OSError without micromamba, CalledProcessError if it fails."""
    folder = cache_folder("python", version.encode())
    with lock_folder(folder):
        if not (folder / "installed").exists():
            print(f"installing Python {version}, once", file=sys.stderr, flush=True)
            creating = ["micromamba", "create", "--quiet", "--yes", "--channel", "conda-forge", f"python={version}"]
            subprocess.run([*creating, "--prefix", folder / "prefix"], stdout=sys.stderr, check=True)
            (folder / "installed").touch()
    return folder / "prefix" / "bin" / "python"


if __name__ == "__main__":
    main()
