"""A Windows of the drill's own: a prefix of Wine, conda-forge's Python, and a virtual environment with Loom's wheel."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.fixtures.caches import cache_folder, lock_folder
from tests.fixtures.paths import PINS

HERE = Path(__file__).parent
BIN = Path(sys.executable).parent
VERSION = "3.12"
FOR_WINDOWS = ("--python-platform", "windows", "--python-version", VERSION, "--only-binary", ":all:")

_WINE = {
    "WINEARCH": "win64",
    "WINEDEBUG": "-all",
    # Without Mono and Gecko, Wine downloads nothing. Its manager of drives would slow each `stat`.
    "WINEDLLOVERRIDES": "mscoree=;mshtml=;winemenubuilder.exe=d;winedbg.exe=d;mountmgr.sys=d",
    "LANG": "C.UTF-8",
}


@dataclass(frozen=True, slots=True)
class Windows:
    """The commands that start programs on Windows, and the environment for the programs of both systems."""

    python: tuple[str | Path, ...]
    loom: tuple[str | Path, ...]
    wheel: Path
    environ: dict[str, str]


@contextmanager
def running_windows(folder: Path, source: Path) -> Iterator[Windows]:
    """Set up Windows in `folder`, with the wheel of `source`. At the end, kill the programs of this prefix."""
    base = _install_python()
    dropped = ("LOOM_", "WINE", "DISPLAY", "WAYLAND_DISPLAY", "PYTHON")
    environ = {name: value for name, value in os.environ.items() if not name.startswith(dropped)} | _WINE
    environ["WINEPREFIX"] = str(folder / "prefix")
    environ["WINEPATH"] = f"Z:{base};Z:{base}/Library/bin;Z:{folder}/venv/Scripts"
    environ["XDG_STATE_HOME"] = str(folder / "state")

    def call(*words: str | Path) -> None:
        # Wine's services would keep a pipe open for ever, and its Python refuses a file.
        subprocess.run(words, env=environ, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, input=b"", check=True)

    (folder / "prefix").mkdir()
    call("wineserver", "--persistent")
    try:
        call("wineboot")
        call("wine", "winecfg", "-v", "win10")
        # Libraries in Rust need a DLL that Wine 8 lacks.
        exports = folder / "random.def"
        exports.write_text("LIBRARY bcryptprimitives\nEXPORTS\nProcessPrng = advapi32.SystemFunction036\n")
        library = folder / "prefix/drive_c/windows/system32/bcryptprimitives.dll"
        call("ld", "-m", "i386pep", "--shared", "-e", "0", "-o", library, exports)

        subprocess.run(
            [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", folder], cwd=source, check=True
        )
        (wheel,) = folder.glob("*.whl")
        python = ("wine", folder / "venv/Scripts/python.exe")
        call("wine", base / "python.exe", "-m", "venv", "--system-site-packages", "--without-pip", folder / "venv")
        call(*python, "-m", "pip", "install", "--no-index", "--no-deps", "--no-compile", wheel)
        yield Windows(python, ("wine", folder / "venv/Scripts/loom.exe"), wheel, environ)
    finally:
        subprocess.run(["wineserver", "--kill"], env=environ, check=False)


def _install_python() -> Path:
    """Return the folder of a Python for Windows in Loom's cache, with the libraries that the developers' lock pins."""
    pins = re.findall(r"(?m)^(\w.*?) \\$", (PINS / "dev.txt").read_text())
    folder = cache_folder("windows", f"{VERSION} {pins}".encode())
    base = folder / "python"
    packages = base / "Lib/site-packages"
    with lock_folder(folder):
        if not (folder / "installed").exists():
            print("installing a Python for Windows, once", flush=True)
            shutil.rmtree(base, ignore_errors=True)
            creating = ["micromamba", "create", "--quiet", "--yes", "--platform", "win-64", "--channel", "conda-forge"]
            subprocess.run([*creating, f"python={VERSION}", "--prefix", base], check=True)
            for name in ("lib", "bin"):  # beside `Lib`, these would confuse a system that ignores case
                shutil.rmtree(base / name, ignore_errors=True)
            installing = [BIN / "uv", "pip", "install", "--quiet", "--python", sys.executable, *FOR_WINDOWS]
            subprocess.run([*installing, "--no-deps", "--target", packages, "pip", *pins], check=True)
            (folder / "installed").touch()
        shutil.copy(HERE / "programs/wine_gaps.py", packages / "sitecustomize.py")
    return base
