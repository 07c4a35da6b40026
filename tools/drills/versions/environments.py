"""The versions of Python and of the libraries to try, and their installation with uv."""

from __future__ import annotations

import shutil
import subprocess
import sys
import tomllib
from collections.abc import Sequence
from dataclasses import dataclass
from importlib.metadata import version
from pathlib import Path
from typing import Literal

from packaging.requirements import Requirement

from tests.fixtures.paths import ROOT
from tools.drills.release.quick_start import Broken
from tools.pythons import install_from_conda_forge

PYPROJECT = ROOT / "pyproject.toml"
PROJECT = tomllib.loads(PYPROJECT.read_text("utf-8"))["project"]
OLDEST = PROJECT["requires-python"].removeprefix(">=")
NEWEST = "3.15"
UV = Path(sys.executable).with_name("uv")
CHOSEN = "chosen.txt"  # the resolved versions as constraints, so that the tools of the tests upgrade nothing
TEST_TOOLS = ("pytest", "pytest-asyncio", "pytest-timeout", "pytest-xdist", "hypothesis", "httpx", "sniffio")
TEST_LIBRARIES = (
    "alembic",
    "botocore",
    "cryptography",
    "django",
    "flask",
    "jsonschema",
    "numpy",
    "pandas",
    "psycopg[binary]",
    "psycopg2-binary",
    "redis",
    "requests",
    "sentry-sdk",
    "sqlalchemy[asyncio]",
    "werkzeug",
)
"""The SDK's tests import these. They are installed last, so that they can't hide a requirement that Loom lacks."""


@dataclass(frozen=True, slots=True)
class Environment:
    """A version of Python, uv's strategy for choosing the versions of libraries, and the extras of Loom."""

    python: str
    resolution: Literal["lowest-direct", "highest"]
    extras: tuple[str, ...]
    agent_tests: tuple[str, ...] = ()  # run instead of the other checks, with the clients of providers


EXTRAS = tuple(extra for extra in PROJECT["optional-dependencies"] if extra not in ("langchain", "openai-agents"))
"""The two frameworks have environments of their own, because they raise the lowest versions of other libraries."""
ALL_EXTRAS = tuple(PROJECT["optional-dependencies"])

FRAMEWORK_TESTS = ("tests/long/test_frameworks.py", "tests/long/frameworks")
AGENT_TESTS = (*FRAMEWORK_TESTS, "tests/long/agents")  # the whole drill `agents`

ENVIRONMENTS = {
    "oldest-sdk": Environment(OLDEST, "lowest-direct", ()),  # extras would raise the lowest versions of the SDK
    "oldest": Environment(OLDEST, "lowest-direct", EXTRAS),
    "first-monitoring": Environment("3.12", "highest", ()),  # the watcher of mistakes has met a bug of this Python
    "newest": Environment(NEWEST, "highest", EXTRAS),
    "oldest-agents": Environment(OLDEST, "lowest-direct", ALL_EXTRAS, AGENT_TESTS),
    "newest-agents": Environment(OLDEST, "highest", ALL_EXTRAS, AGENT_TESTS),
    # LangSmith starts other tasks on the newest Python, so some released logs of LangChain can't finish there.
    "newest-python-agents": Environment(NEWEST, "highest", ALL_EXTRAS, FRAMEWORK_TESTS),
}


def install(environment: Environment, folder: Path) -> Path:
    """Create the environment in `folder`, print the versions of Loom's requirements, and return its interpreter."""
    python = create_venv(environment.python, folder)
    extras = [f"--extra={extra}" for extra in environment.extras]
    extras += [f"--group={PYPROJECT}:agents"] if environment.agent_tests else []
    _pip(python, "install", "--resolution", environment.resolution, "--requirements", PYPROJECT, *extras)
    chosen = folder / CHOSEN
    chosen.write_text(_pip(python, "freeze"))
    tools = [f"{name}=={version(name)}" for name in TEST_TOOLS if f"\n{name}==" not in chosen.read_text()]
    if environment.agent_tests:  # Sentry observes the agents, and their tests install Datadog with pip
        tools += [f"sentry-sdk=={version('sentry-sdk')}", "pip"]
    _pip(python, "install", "--constraints", chosen, "opentelemetry-sdk", *tools, "--editable", ROOT)
    direct = {Requirement(text).name for text in _list_requirements(environment)}
    pins = [pin for pin in chosen.read_text().split() if Requirement(pin).name in direct]
    print(f"Python {environment.python} with {', '.join(pins)}", flush=True)
    return python


def add_test_libraries(python: Path, libraries: Sequence[str] = TEST_LIBRARIES) -> None:
    """Install these libraries in an environment of `install`, without changing what it has."""
    _pip(python, "install", "--constraints", python.parents[1] / CHOSEN, *libraries)


def create_venv(python: str, folder: Path) -> Path:
    """Create an empty environment with this version of Python. Raises Broken if it can't be had.

    If it isn't installed, it comes from conda-forge if there is micromamba. Otherwise uv downloads it.
    """
    found = subprocess.run([UV, "python", "find", "--no-project", python], capture_output=True)
    wanted = install_from_conda_forge(python) if found.returncode and shutil.which("micromamba") else python
    if subprocess.run([UV, "venv", "--quiet", "--no-project", "--python", wanted, folder]).returncode:
        raise Broken(f"Python {python} is missing and can't be downloaded: install it as python{python} on your PATH")
    return folder / "bin" / "python"


def _list_requirements(environment: Environment) -> list[str]:
    extras = [text for extra in environment.extras for text in PROJECT["optional-dependencies"][extra]]
    return [*PROJECT["dependencies"], *extras]


def _pip(python: Path, *words: str | Path) -> str:
    command = [UV, "pip", *words, "--quiet", "--python", python]
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout
