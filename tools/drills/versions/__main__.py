"""Loom works with the oldest and the newest Python and libraries that pyproject.toml allows.

`make test` covers the locked versions. These environments are resolved anew each time, as a user's would be.
"""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
from argparse import ArgumentParser
from pathlib import Path
from typing import Literal

from tests.fixtures.paths import ROOT
from tests.fixtures.postgres import running_postgres
from tools.drills.release.quick_start import Broken
from tools.drills.versions import django_tasks
from tools.drills.versions.environments import (
    ENVIRONMENTS,
    NEWEST,
    Environment,
    add_test_libraries,
    install,
)
from tools.drills.versions.first_workflow import check_breakpoints, check_commands, check_openapi, check_program

SDK_TESTS = (
    "tests/unit/sdk",
    "tests/integration/sdk",
    *(
        f"tests/system/sdk/test_{name}.py"
        for name in ("agents", "process_hosts", "worker_forks", "worker_process", "worker_watchdog")
    ),
)
BYTECODE_TESTS = "tests/unit/sdk/worker/commands/test_loop_variables.py"
"""The short form runs these tests, too, because each Python compiles other instructions."""
SAMPLED_AGENTS = "newest-python-agents"
"""The sample's environment with agents. The newest frameworks change between releases, and the oldest don't."""

Form = Literal["short", "sample", "whole"]


def main() -> int:
    """Return 1 if Loom doesn't work in one of the environments."""
    parser = ArgumentParser(description="Run Loom with the oldest and the newest versions that it allows.")
    parser.add_argument("--only", choices=[*ENVIRONMENTS], help="one environment")
    parser.set_defaults(form="whole")
    shorter = {
        "short": "leave out the SDK's tests and the agents",
        "sample": "run the SDK's quick tests, and only the newest agent frameworks",
    }
    for form, text in shorter.items():
        parser.add_argument(f"--{form}", dest="form", action="store_const", const=form, help=text)
    options = parser.parse_args()
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # or each process would compile the new libraries again
    broken = []
    for name in [options.only] if options.only else list_environments(options.form):
        print(f"{name}:", flush=True)
        try:
            check(ENVIRONMENTS[name], options.form)
        except (Broken, OSError, subprocess.SubprocessError) as why:
            print(f"BROKEN: {why}", flush=True)
            broken.append(name)
    print(f"broken environments: {', '.join(broken) or 'none'}")
    return 1 if broken else 0


def list_environments(form: Form) -> list[str]:
    """Return the names of the environments that this form of the drill checks."""
    plain = [name for name, each in ENVIRONMENTS.items() if not each.agent_tests]
    match form:
        case "short":
            return plain
        case "sample":
            return [*plain, SAMPLED_AGENTS]
        case "whole":
            return list(ENVIRONMENTS)


def check(environment: Environment, form: Form) -> None:
    """Install Loom in a new environment and use it there. Raises Broken, OSError or SubprocessError."""
    with tempfile.TemporaryDirectory(prefix="loom-versions-") as name:
        folder = Path(name)
        python = install(environment, folder / "venv")
        if environment.agent_tests:
            return _run_tests(python, "--timeout=1800", *environment.agent_tests)
        print(f"ok: {check_program(python, folder / 'program')}", flush=True)
        print(f"ok: {check_breakpoints(python)}", flush=True)
        if "server" not in environment.extras:
            return
        print(f"ok: on SQLite, {check_commands(python, folder / 'sqlite')}", flush=True)
        with running_postgres() as server:
            database = server.database_url("postgres")
            print(f"ok: on Postgres, {check_commands(python, folder / 'postgres', '--postgres', database)}", flush=True)
            if environment.python == NEWEST:
                add_test_libraries(python, django_tasks.LIBRARIES)
                print(f"ok: {django_tasks.check_django_tasks(python, folder / 'django', server)}", flush=True)
        print(f"ok: {check_openapi(python)}", flush=True)
        match form:
            case "short":
                _run_tests(python, "-n0", "--noconftest", BYTECODE_TESTS)
            case "sample":
                add_test_libraries(python)
                # Paths among the arguments would run with all their variants.
                _run_tests(python, "-o", f"testpaths={' '.join(SDK_TESTS)}", "--variants", "quick")
            case "whole":
                add_test_libraries(python)
                _run_tests(python, *SDK_TESTS)


def _run_tests(python: Path, *arguments: str) -> None:
    subprocess.run([python, "-m", "pytest", "-q", "-n3", *arguments], cwd=ROOT, check=True)


if __name__ == "__main__":
    sys.exit(main())
