"""Install the programs that a `make` target needs, all at once, or print the command that installs them.

This module only needs the standard library, so that a newcomer hears of missing programs before any download.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Iterable, Sequence

from tests.fixtures import kafka_jars
from tests.fixtures.programs import locate_postgres, locate_program

INSTALLERS = {
    "apt-get": (
        "{sudo}apt-get update -qq"
        " && {sudo}env DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends {packages}"
    ),
    "dnf": "{sudo}dnf install -y {packages}",
    "brew": "brew install {packages}",  # Homebrew refuses to run as root
}
"""The command of each package manager. The first that this system has is used."""

PACKAGES = {
    "postgres": {"apt-get": "postgresql", "dnf": "postgresql-server postgresql-contrib", "brew": "postgresql@17"},
    "java": {"apt-get": "default-jre-headless", "dnf": "java-latest-openjdk-headless", "brew": "openjdk"},
    "node": {"apt-get": "nodejs", "dnf": "nodejs"},
    "npm": {"brew": "node"},
    "go": {"apt-get": "golang-go", "dnf": "golang"},
    "pgpool": {"apt-get": "pgpool2", "dnf": "postgresql-pgpool-II", "brew": "pgpool-ii"},
    "faketime": {"dnf": "libfaketime", "brew": "libfaketime"},
    "ip": {"apt-get": "iproute2", "dnf": "iproute"},
    "nft": {"apt-get": "nftables", "dnf": "nftables"},
    "wine": {"apt-get": "wine wine64"},
    "cc": {"apt-get": "gcc libc6-dev python3-dev", "dnf": "gcc python3-devel", "brew": "gcc"},
    "ld": {"apt-get": "binutils", "dnf": "binutils"},
    "buildah": {"apt-get": "buildah runc mmdebstrap"},
}
"""The packages of a program, where they don't have the program's name."""

WITHOUT_SERVERS = "These tests need no server:\n\n    make test ARGS=tests/unit\n"


def main(needed: Sequence[str]) -> int:
    """Return 0 if all programs are there at the end, and otherwise 2."""
    missing = list_missing(needed)
    if not missing:
        return 0
    _say(f"This target needs programs that aren't installed: {', '.join(missing)}.")

    installer = next(filter(shutil.which, INSTALLERS), None)
    if installer is None:
        _say(f"Install them with the package manager of this system.\n{WITHOUT_SERVERS}")
        return 2

    is_root = os.geteuid() == 0
    packages = " ".join(PACKAGES.get(program, {}).get(installer, program) for program in missing)
    command = INSTALLERS[installer].format(sudo="" if is_root else "sudo ", packages=packages)
    _say(f"This command installs them:\n\n    {command}\n")
    if not is_root and not _is_confirmed(command):
        _say(WITHOUT_SERVERS)
        return 2

    subprocess.run(command, shell=True, stdout=subprocess.DEVNULL, check=False)
    # The exit code isn't enough, because an old system installs a Java that Kafka can't use.
    if left := list_missing(needed):
        _say(f"These programs are still missing or too old: {', '.join(left)}.\n{WITHOUT_SERVERS}")
        return 2
    return 0


def list_missing(needed: Iterable[str]) -> list[str]:
    """Return the programs to install. Kafka itself is no package: Maven downloads its jars, and Java runs them."""
    missing = []
    for name in needed:
        if name == "kafka":
            missing += kafka_jars.list_missing()
        elif name == "postgres":
            if locate_postgres("initdb") is None:
                missing.append(name)
        elif locate_program(name) is None:
            missing.append(name)
    return missing


def _is_confirmed(command: str) -> bool:
    if not sys.stdin.isatty():
        return False  # a script would wait for ever, or its input would count as consent
    if command.startswith("sudo ") and shutil.which("sudo") is None:
        return False
    print("Run the command now? [y/N] ", end="", file=sys.stderr, flush=True)
    return sys.stdin.readline().strip().lower() in ("y", "yes")


def _say(text: str) -> None:
    print(text, file=sys.stderr)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
