"""Install a lock of `tools/pins` and Loom into `.venv`: `python3 tools/install.py dev`.

uv does the work, with the user's settings for pip. pip takes over if uv can't be installed, can't follow a setting, or
fails. Both check every hash. This file runs before anything is installed, so it only imports the standard library.
"""

from __future__ import annotations

import ast
import os
import re
import subprocess
import sys
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
PINS = ROOT / "tools" / "pins"
VENV = ROOT / ".venv"
PYTHON = VENV / "bin" / "python"
UV = VENV / "bin" / "uv"
PIP = (PYTHON, "-m", "pip", "--disable-pip-version-check")
SILENT_S = 5

SECTIONS = ("global", "install", ":env:")
"""The sections of pip's settings that an installation reads. Later ones win."""

VARIABLES = {
    "index-url": ("UV_DEFAULT_INDEX",),
    "extra-index-url": ("UV_INDEX",),
    "find-links": ("UV_FIND_LINKS",),
    "trusted-host": ("UV_INSECURE_HOST",),
    "cert": ("SSL_CERT_FILE",),
    "client-cert": ("SSL_CLIENT_CERT",),
    "proxy": ("HTTP_PROXY", "HTTPS_PROXY"),
    "timeout": ("UV_HTTP_TIMEOUT",),
    "default-timeout": ("UV_HTTP_TIMEOUT",),
    "retries": ("UV_HTTP_RETRIES",),
}
"""The variables that uv reads in place of a setting of pip. Unlike arguments, they don't show passwords in `ps`."""

IRRELEVANT = {
    *("break-system-packages", "cache-dir", "config-file", "disable-pip-version-check", "no-cache-dir", "no-color"),
    *("no-input", "no-warn-script-location", "progress-bar", "quiet", "require-hashes", "require-virtualenv"),
    *("root-user-action", "verbose"),
}
"""The settings of pip that change neither what is installed nor where it comes from."""


def main(group: str) -> int:
    """Return 1 if the installation fails."""
    lock = PINS / f"{group}.txt"
    count = len(re.findall(r"^\w", lock.read_text("utf-8"), re.MULTILINE))
    if not (has_venv() or create_venv()):
        return 1
    steps = {
        f"installing the {count} packages of {lock.relative_to(ROOT)}": ("--require-hashes", "-r", lock),
        "installing Loom": ("--no-deps", "--no-build-isolation", "-e", ROOT),
    }
    variables = prepare_uv()
    return 0 if all(install(what, words, variables) for what, words in steps.items()) else 1


def has_venv() -> bool:
    """Return whether `.venv` works. An interrupted creation leaves it without pip."""
    check = "import sys, pip; assert sys.version_info >= (3, 11)"
    return PYTHON.exists() and subprocess.run([PYTHON, "-c", check], capture_output=True).returncode == 0


def create_venv() -> bool:
    """Replace `.venv` by an empty environment. Return whether that succeeded."""
    return run(f"creating .venv with Python {sys.version.split()[0]}", [sys.executable, "-m", "venv", "--clear", VENV])


def prepare_uv() -> dict[str, str] | None:
    """Install uv if it is missing, and return its variables. Return None if pip has to do the work."""
    listed = subprocess.run([*PIP, "config", "list"], stdout=subprocess.PIPE, text=True).stdout
    settings = read_settings(listed)
    if unknown := list_unknown(settings):
        print(f"uv can't follow your setting {unknown[0]} of pip, so pip installs, which takes longer", flush=True)
        return None
    if UV.exists() or run("installing uv", [*PIP, "install", "--quiet", "--require-hashes", "-r", PINS / "uv.txt"]):
        return translate(settings)
    print("uv can't be installed, so pip installs, which takes longer", flush=True)
    return None


def read_settings(listed: str) -> dict[str, str]:
    """Return the settings that apply to `pip install`, from the output of `pip config list`."""
    found = [re.findall(rf"^{section}\.([\w-]+)=(.*)$", listed, re.MULTILINE) for section in SECTIONS]
    return {name: text for lines in found for name, value in lines if (text := ast.literal_eval(value).strip())}


def list_unknown(settings: Mapping[str, str]) -> list[str]:
    """Return the settings that uv would ignore, although they may matter."""
    return sorted(settings.keys() - VARIABLES.keys() - IRRELEVANT)


def translate(settings: Mapping[str, str]) -> dict[str, str]:
    """Return the variables with which uv looks where pip would."""
    values = {name: " ".join(value.split()) for name, value in settings.items()}
    links = [link for link in values.get("find-links", "").split() if "://" in link or os.path.exists(link)]
    values["find-links"] = ",".join(links)  # pip ignores a folder that is missing, but uv fails
    variables = {each: values[name] for name, names in VARIABLES.items() if values.get(name) for each in names}
    return {"UV_INDEX_STRATEGY": "unsafe-first-match", **variables}  # like pip, try all indexes; the hashes decide


def install(what: str, words: Sequence[str | Path], variables: Mapping[str, str] | None) -> bool:
    """Install with uv and these variables, or else with pip. Return whether that succeeded."""
    if variables is not None:
        if run(what, [UV, "pip", "install", "--quiet", "--python", PYTHON, *words], variables):
            return True
        print("uv has failed, so pip tries", flush=True)
    return run(what, [*PIP, "install", "--quiet", "--no-compile", *words])


def run(what: str, command: Sequence[str | Path], variables: Mapping[str, str] | None = None) -> bool:
    """Run a command, and print `what` it does every few seconds. Return whether it succeeded."""
    print(what, flush=True)
    began = time.monotonic()
    with subprocess.Popen(command, env={**os.environ, **(variables or {})}) as process:
        while True:
            try:
                return process.wait(SILENT_S) == 0
            except subprocess.TimeoutExpired:
                print(f"  still {what}, after {time.monotonic() - began:.0f} s", flush=True)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
