import asyncio
import os
import sys
from pathlib import Path

import pytest

from loom.testing import Loom, run_virtually
from loom_cli.loading.targets import Targets
from tests.fixtures.cli.projects import project as project
from tests.fixtures.cli.shell import Shell


async def test_new_writes_one_file_and_prints_the_next_commands(
    shell: Shell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The file has one decorated, plain async function."""
    monkeypatch.chdir(tmp_path)

    result = await shell("new", "my-first")

    assert (result.exit, result.out) == (0, "my_first.py\n")
    assert os.listdir(tmp_path) == ["my_first.py"]
    assert [line.split("   #")[0] for line in result.err.splitlines()] == [
        "next: loom dev my_first.py",
        "next: loom start my_first --wait",
        "next: loom docs",
    ]


async def test_loom_new_does_not_overwrite_a_file(
    shell: Shell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The command exits with 2 if the file exists."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "hello.py").write_text("mine")

    result = await shell("new", "hello")

    assert result.exit == 2
    assert "hello.py already exists" in result.err
    assert (tmp_path / "hello.py").read_text() == "mine"


@pytest.mark.parametrize("name", ["", "1st", "class", "a b", "../x", "Ünî", "loom", "x" * 61])
async def test_new_refuses_names_that_are_not_valid_functions(
    shell: Shell, name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The name becomes a function and a file. A file called `loom` would hide the SDK from its own workflow."""
    monkeypatch.chdir(tmp_path)

    assert (await shell("new", name)).exit == 2
    assert os.listdir(tmp_path) == []


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("name", ["hello", "greet"])
def test_the_first_workflow_outlasts_an_outage_of_ten_minutes(project: Path, name: str) -> None:
    """Its step is retried with patience. The workflow may have the step's usual name."""
    asyncio.run(Shell()("new", name))
    file = project / f"{name}.py"
    outage = "    if UP_AT[0] > asyncio.get_running_loop().time(): raise ConnectionRefusedError\n    return f"
    file.write_text("import asyncio\nUP_AT = []\n" + file.read_text().replace("    return f", outage))
    (workflow,) = Targets(pytest.fail).find_workflows(name)

    async def run() -> str:
        sys.modules[name].UP_AT.append(asyncio.get_running_loop().time() + 600)
        async with Loom() as env:
            env.work(workflow)
            return await (await env.client.start(workflow)).result()

    assert run_virtually(run) == "Hello, world!"


def test_new_writes_a_job_that_runs(project: Path) -> None:
    """Its function can also be called."""
    asyncio.run(Shell()("new", "welcome", "--job"))
    (job,) = Targets(pytest.fail).find_workflows(str(project / "welcome.py"))

    async def start() -> str:
        async with Loom() as env:
            env.work(job)
            return await (await env.client.start(job, "Ada")).result()

    assert run_virtually(start) == "Welcome, Ada!"
    assert job() == "Welcome, world!"


async def test_new_keeps_an_existing_conftest_and_test(shell, tmp_path, monkeypatch):
    """It says which line the user's conftest.py lacks. If the test's name is taken, it writes nothing."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "conftest.py").write_text("# mine")
    (tmp_path / "test_taken.py").write_text("# mine")

    written, refused = await shell("new", "hello", "--test"), await shell("new", "taken", "--test")

    assert 'pytest_plugins = ["loom.testing.fixtures"]' in written.err
    assert (refused.exit, "test_taken.py already exists" in refused.err) == (2, True)
    assert sorted(os.listdir(tmp_path)) == ["conftest.py", "hello.py", "test_hello.py", "test_taken.py"]
    assert {(tmp_path / name).read_text() for name in ("conftest.py", "test_taken.py")} == {"# mine"}


@pytest.mark.parametrize("name", ["email", "time", "pydantic", "shop"])
async def test_new_writes_no_test_that_would_import_a_different_module(shell, project, name):
    """The name may be taken by the standard library, by an installed package, or by one of the project."""
    (project / "shop").mkdir()
    (project / "shop" / "__init__.py").touch()

    result = await shell("new", name, "--test")

    assert result.exit == 2
    assert f"such as my_{name}" in result.err
    assert os.listdir(project) == ["shop"]


async def test_a_plain_folder_does_not_take_the_name_of_a_test(shell, project, monkeypatch):
    """Python prefers the file."""
    (project / "invoices").mkdir()
    monkeypatch.syspath_prepend(project)

    assert (await shell("new", "invoices", "--test")).exit == 0
