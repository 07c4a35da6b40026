import re
from itertools import pairwise

import pytest
from packaging.requirements import Requirement
from packaging.version import Version

from tests.fixtures.paths import ROOT
from tests.repo.tree import list_requirements, read_project

LOCKS = (
    "requirements-dev.txt",
    "requirements-agents.txt",
    "requirements-build.txt",
    "requirements-docs.txt",
    "requirements-peers.txt",
    "requirements.txt",
)


def read_lock(name: str) -> str:
    """Return the text of a lock file."""
    return (ROOT / name).read_text(encoding="utf-8")


def read_pins(lock: str) -> dict[str, Version]:
    """Return the pinned version of each package."""
    return {name: Version(version) for name, version in re.findall(r"^([\w.-]+)(?:\[.*])?==(\S+)", lock, re.MULTILINE)}


def why_leaky(line: str) -> str | None:
    """Return what a line of a lock reveals about where a package comes from, or None."""
    body = line.split(";")[0].strip()
    if "://" in body:
        return "a URL"
    if " @ " in body or "/" in body:
        return "a path"
    option = body.startswith("-") and not body.startswith("--hash=sha256:")
    return "an option other than a hash" if option else None


def list_unsatisfied(requirements: list[str], pins: dict[str, Version]) -> list[str]:
    """Return the requirements that no pin satisfies."""
    wanted = [Requirement(text) for text in requirements]
    return [str(want) for want in wanted if want.name not in pins or pins[want.name] not in want.specifier]


def list_developer_requirements() -> list[str]:
    """Return the requirements of requirements-dev.in and of the build."""
    lines = [line.split("#")[0].strip() for line in read_lock("requirements-dev.in").splitlines()]
    return [line for line in lines if line] + read_project()["build-system"]["requires"]


@pytest.mark.parametrize("lock", LOCKS)
def test_lock_does_not_say_where_packages_come_from(lock: str) -> None:
    """A lock contains pins and hashes, but no URL, host, path or registry option."""
    leaks = [(line, why_leaky(line)) for line in read_lock(lock).splitlines()]

    assert [leak for leak in leaks if leak[1]] == []


def test_lock_line_with_a_location_is_detected() -> None:
    """A URL, a path and an option in a lock are detected."""
    leaky = ["--index" + "-url x", "a @ b", "-e shared/sdk", "a==1 --hash=sha256:0 ht" + "tps://x"]

    assert all(why_leaky(line) for line in leaky)
    assert why_leaky("click==8.5.1 ; sys_platform == 'win32' \\") is None


@pytest.mark.parametrize("lock", LOCKS)
def test_locks_do_not_contain_loom(lock: str) -> None:
    """Loom is installed from this repository. In a registry, somebody else may own its name."""
    assert {name for name in read_pins(read_lock(lock)) if name.split("-")[0] == "loom"} == set()


def test_pin_of_loom_is_found() -> None:
    """A pin of Loom would be found."""
    assert "loom-durable" in read_pins("loom-durable==0.1.0 \\\n    --hash=sha256:0\n")


def test_developers_lock_satisfies_all_requirements() -> None:
    """Every requirement has a pin that satisfies it. `make lock` updates the lock."""
    pins = read_pins(read_lock("requirements-dev.txt"))
    extras = read_project()["project"]["optional-dependencies"]
    frameworks = extras["langchain"] + extras["openai-agents"]  # only `make agents` installs these
    others = [text for text in list_requirements() if text not in frameworks]

    assert list_unsatisfied(others + list_developer_requirements(), pins) == []
    assert list_unsatisfied(frameworks, read_pins(read_lock("requirements-agents.txt"))) == []


def test_image_lock_matches_the_developers_lock() -> None:
    """The image installs the versions that were tested: both locks have the same pins."""
    pins = read_pins(read_lock("requirements.txt"))
    developers = read_pins(read_lock("requirements-dev.txt"))

    project = read_project()["project"]

    assert list_unsatisfied(project["dependencies"] + project["optional-dependencies"]["server"], pins) == []
    assert {name: version for name, version in pins.items() if developers.get(name) != version} == {}


def test_pins_name_their_extras() -> None:
    """Without the extra in its pin, pip 23.2 looks for the newest psycopg and rejects it as not pinned."""
    assert "\npsycopg[binary]==" in read_lock("requirements-peers.txt")


def test_outdated_lock_is_detected() -> None:
    """An outdated pin and a missing one are detected."""
    assert list_unsatisfied(["httpx>=2", "rich"], {"httpx": Version("1.0")}) == ["httpx>=2", "rich"]


@pytest.mark.parametrize("lock", LOCKS)
def test_every_pin_has_a_hash(lock: str) -> None:
    """Every pin has a hash, so exactly the locked files are installed."""
    assert list_unhashed(read_lock(lock)) == []


def test_pin_without_a_hash_is_detected() -> None:
    """A pin without a hash is detected."""
    assert list_unhashed("a==1 \\\n    --hash=sha256:0\nb==2\n") == ["b==2"]


def list_unhashed(lock: str) -> list[str]:
    """Return the pins without a hash."""
    lines = [*lock.splitlines(), ""]
    return [
        line
        for line, following in pairwise(lines)
        if line[:1].isalnum() and not following.strip().startswith("--hash=sha256:")
    ]
