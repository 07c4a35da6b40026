import re
import sys
from argparse import ArgumentParser
from collections.abc import Iterator
from pathlib import Path

import pytest

from loom_cli.commands import run
from loom_cli.commands.run import list_parameters
from loom_cli.loading.modules import NoTarget
from loom_cli.loading.targets import Targets
from tests.fixtures.cli.shell import Shell


def find_workflows(*targets, **options):
    """Load the targets as one command does."""
    return Targets(pytest.fail).find_workflows(*targets, **options)


TWO = """
import loom
from neighbour import helper

@loom.workflow
async def order(ctx: loom.Context, sku: str, count: int, gift: bool = False, *more: str) -> str:
    return sku

@loom.workflow(name="pay-out", version="2")
async def pay(ctx: loom.Context) -> None: ...
"""

TWINS = """
import loom

@loom.workflow(name="order")
async def by_mail(ctx: loom.Context) -> None: ...

@loom.workflow(name="order")
async def by_phone(ctx: loom.Context) -> None: ...
"""


@pytest.fixture
def here(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Create and enter a folder with a file of two workflows, another module, and a package."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", list(sys.path))
    monkeypatch.setattr(sys, "meta_path", list(sys.meta_path))
    before = set(sys.modules)
    (tmp_path / "shop.py").write_text(TWO)
    (tmp_path / "neighbour.py").write_text("def helper(): ...")
    (tmp_path / "empty.py").write_text("x = 1")
    (tmp_path / "inner").mkdir()
    (tmp_path / "inner" / "__init__.py").write_text("")
    (tmp_path / "inner" / "flows.py").write_text("from shop import order")
    yield tmp_path
    for name in set(sys.modules) - before:
        del sys.modules[name]


@pytest.mark.parametrize(
    ("target", "keys"),
    [
        ("shop", ["order@0", "pay-out@2"]),
        ("shop.py", ["order@0", "pay-out@2"]),
        ("./shop.py", ["order@0", "pay-out@2"]),
        ("shop:order", ["order@0"]),
        ("shop.py:pay", ["pay-out@2"]),
        ("shop:pay-out", ["pay-out@2"]),
        ("inner.flows", ["order@0", "pay-out@2"]),
        ("inner.flows:order", ["order@0"]),
    ],
)
def test_loom_run_accepts_a_file_a_module_or_one_workflow(here: Path, target: str, keys: list[str]) -> None:
    """For example `file.py`, `module` or `module:workflow`."""
    assert [workflow.key for workflow in find_workflows(target)] == keys


def test_loom_run_finds_modules_next_to_the_workflow_file(here: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """As with `python folder/file.py`, imports are searched in the folder of the file."""
    monkeypatch.chdir("/")

    assert len(find_workflows(str(here / "shop.py"))) == 2


@pytest.mark.parametrize(
    "target", ["nothing", "nothing.py", "no.such.module", "empty", "shop:refund", "", "...", "a b"]
)
def test_loom_run_of_a_missing_target_names_what_is_missing(here: Path, target: str) -> None:
    """A typing mistake must not cause a traceback."""
    with pytest.raises(NoTarget, match=r"no file|has no"):
        find_workflows(target)


def test_errors_in_the_workflow_file_keep_their_traceback(here: Path) -> None:
    """Negative control for missing targets: an import error inside the file is not reported as a missing file."""
    (here / "broken.py").write_text("import no_such_thing")

    with pytest.raises(ModuleNotFoundError, match="no_such_thing"):
        find_workflows("broken")


@pytest.mark.parametrize("target", ["inner/broken.py", "inner.broken"])
@pytest.mark.parametrize(
    ("code", "error"),
    [
        ("def order(:", "SyntaxError: invalid syntax"),
        ("import no_such_thing", "ModuleNotFoundError: No module named 'no_such_thing'"),
        ("import loom\n@loom.workflow\ndef order(ctx): ...", "TypeError: workflow order must be an async function"),
    ],
)
async def test_loom_run_prints_only_the_users_part_of_a_traceback(
    here: Path, shell: Shell, target: str, code: str, error: str
) -> None:
    """Frames of Loom and importlib would hide the line with the mistake."""
    file = here / "inner" / "broken.py"
    file.write_text(code)

    result = await shell("run", target)

    assert (result.exit, result.out, shell.urls) == (1, "", [])
    assert re.findall('File "(.*?)"', result.err) == [str(file)]
    assert result.err.splitlines()[-1] == error


async def test_loom_run_refuses_two_workflows_with_the_same_name_and_version(here: Path, shell: Shell) -> None:
    """The worker would run only one of them. You can still choose one by its function."""
    (here / "twins.py").write_text(TWINS)

    result = await shell("run", "twins.py")

    assert (result.exit, shell.urls) == (2, [])
    assert "loom: usage: two workflows are called order@0" in result.err
    assert [workflow.function.__name__ for workflow in find_workflows("twins:by_mail")] == ["by_mail"]


def test_a_workflow_with_two_names_in_a_module_is_found_once(here: Path) -> None:
    """Negative control for two workflows with the same name and version."""
    (here / "alias.py").write_text("from shop import order\nsame = order")

    assert [workflow.key for workflow in find_workflows("alias")] == ["order@0", "pay-out@2"]


def test_start_hint_lists_only_required_parameters(here: Path) -> None:
    """Parameters with a default can be left out, so the hint can be typed as it is."""
    order, pay = find_workflows("shop")

    assert list_parameters(order) == ("SKU", "COUNT")
    assert list_parameters(pay) == ()


ROUTED = """
import loom

@loom.step(queue="gpu")
def train() -> None: ...

@loom.step(queue="mail")
def notify() -> None: ...

@loom.step
def load() -> None: ...
"""

CALLER = """
import loom
import routed

@loom.workflow
async def once(ctx: loom.Context) -> None: ...

@loom.workflow(schedule=loom.Every(900))
async def nightly(ctx: loom.Context) -> None: ...
"""


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("caller.py", {"default": ["once", "nightly"]}),
        ("caller.py --queue gpu", {"gpu": ["once", "train"]}),
        ("caller.py:nightly --queue gpu", {"gpu": ["nightly", "train"]}),
        ("caller.py --queue other", {"other": ["once", "nightly"]}),
        ("routed.py --queue gpu", {"gpu": ["train"]}),
        ("routed.py:load --queue gpu", {"gpu": ["load"]}),
        ("caller.py --dev 1", {"default": ["once", "nightly"], "gpu": ["train"], "mail": ["notify"]}),
        ("caller.py:once --start", {"default": ["once"], "gpu": ["train"], "mail": ["notify"]}),
    ],
)
def test_a_worker_gets_the_steps_of_its_queue(here: Path, words: str, expected: dict[str, list[str]]) -> None:
    """A worker for steps must not take the schedule of a workflow to its own queue."""
    (here / "routed.py").write_text(ROUTED)
    (here / "caller.py").write_text(CALLER)
    run._declare(parser := ArgumentParser())
    args = parser.parse_args(words.split())

    workers = run._split(args, run._load(args, Targets(pytest.fail)), {"queue": args.queue})

    assert {options["queue"]: [each.name for each in work] for work, options in workers} == expected


JOBS = """
import functools, loom

@loom.job(queue="scans")
def scan(path: str, pages: int = 1) -> None: ...
"""


def test_a_job_is_found_with_the_step_for_its_queue(here: Path) -> None:
    """No variable of the module has that step."""
    (here / "office.py").write_text(JOBS)

    (job,), steps = Targets(pytest.fail).find_work("office.py", one=False, serves="scans".__eq__, takes_named=False)

    assert steps == (job.step,)
    assert list_parameters(job) == ("PATH",)


def test_a_decorator_above_a_job_is_refused(here: Path) -> None:
    """It wouldn't run around the job's function."""
    (here / "office.py").write_text(JOBS.replace("@loom.job", "@functools.cache\n@loom.job"))

    with pytest.raises(NoTarget, match=r"put @loom\.job on top"):
        find_workflows("office.py")


MAIL = """
import loom

@loom.job
def send_mail() -> None: ...

@loom.job(schedule=loom.Every(60))
def digest() -> None: ...
"""

FACTORY = """
import loom

def create_app():
    import mail_jobs

    @loom.job(on_failure=lambda error: None)
    def inner() -> None: ...

app = create_app()
"""


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("factory.py", ["send_mail", "digest", "inner"]),
        ("factory.py --queue other", ["send_mail", "inner"]),
        ("own.py", ["send_mail", "digest", "inner"]),
        ("own.py:send_mail", ["send_mail"]),
    ],
)
def test_a_worker_gets_all_jobs_that_its_target_has_loaded(here: Path, words: str, expected: list[str]) -> None:
    """It takes no schedule to another queue, and the target's own job wins over an imported one of that name."""
    (here / "mail_jobs.py").write_text(MAIL)
    (here / "factory.py").write_text(FACTORY)
    (here / "own.py").write_text("import factory, loom\n@loom.job(version='own')\ndef send_mail(): ...")
    run._declare(parser := ArgumentParser())

    code = run._load(parser.parse_args(words.split()), Targets(pytest.fail))

    assert [each.name for each in code.workflows] == expected
    assert (code.workflows[0].version == "own") == words.startswith("own")


def test_two_loaded_jobs_of_one_name_are_left_out_with_a_warning(here: Path) -> None:
    """Either one could be the wrong code for the waiting jobs."""
    (here / "mail_jobs.py").write_text(MAIL)
    (here / "other_mail.py").write_text("import loom\n@loom.job\ndef send_mail(): ...")
    (here / "both.py").write_text("import mail_jobs, other_mail")
    warnings = []

    found = Targets(warnings.append).find_workflows("both.py")

    assert [each.name for each in found] == ["digest"]
    assert warnings == ["send_mail@0 doesn't run, because mail_jobs and other_mail define it: import one by its name"]
