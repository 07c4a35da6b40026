"""The error and line of real failures, as workers record them."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import asyncio
import json
import zlib
from pathlib import Path
from types import SimpleNamespace

import pytest

import loom
from loom.client.values.failures import TRACEBACK_CHARS_MAX, describe_exception
from loom.kernel import calls as c
from loom.kernel.explain.origins import read_origin
from loom.kernel.model.raw_json import encode
from loom.testing import Loom, run_virtually
from tests.fixtures.cli.shell import Shell

CODEC = SimpleNamespace(encode=zlib.compress, decode=zlib.decompress)


class Declined(loom.Fatal):
    """An error whose details only the codec may see."""

    details = "4111 1111"


@loom.step
async def charge() -> None:
    raise Declined("no funds: ask again")


@loom.step(retry=loom.Retry(1))
async def parse() -> None:
    json.loads("{")


@loom.step(retry=loom.Retry(1, then="block"))
async def upload() -> None:
    raise OSError("disk full")


@loom.workflow
async def pay(ctx: loom.Context, how: str) -> None:
    match how:
        case "step":
            await charge()
        case "library":
            await parse()
        case "blocked step":
            await upload()
        case "bug":
            {}[how]
        case "child":
            await (await ctx.start_child(pay, "group"))
        case "group":
            async with asyncio.TaskGroup() as group:
                group.create_task(pay_later())
        case "handled":
            await asyncio.gather(await ctx.start_child(pay, "step"), return_exceptions=True)
        case "wrapped":
            try:
                await charge()
            except loom.StepFailed as error:
                raise ValueError("unpaid") from error


async def pay_later():
    await charge()


async def _run(how):
    async with Loom(codec=CODEC) as env:
        env.work(pay)
        await env.client.start(pay.options(id="it"), how)
        await env.until("it", "failed", "blocked", "completed")
        shell = Shell()
        shell.store = env.memory
        return await env.memory.ask(c.ListNeeds()), (await shell("needs")).out


RAISE = 'raise Declined("no funds: ask again")'
CASES = {
    "step": ("failed", "Declined", "charge", RAISE, ("charge",)),
    "group": ("failed", "Declined", "charge", RAISE, ("charge",)),
    "child": ("failed", "Declined", "charge", RAISE, ("pay", "charge")),
    "library": ("failed", "JSONDecodeError", "parse", 'json.loads("{")', ("parse",)),
    "wrapped": ("failed", "ValueError", "pay", 'raise ValueError("unpaid") from error', ()),
    "bug": ("blocked", "KeyError", "pay", "{}[how]", ()),
    "blocked step": ("blocked", "OSError", "upload", 'raise OSError("disk full")', ("upload",)),
}


@pytest.mark.parametrize("how", CASES)
def test_a_need_names_the_line_that_raised(how):
    """`loom needs` prints the same sentence, and the command that answers it."""
    needs, printed = run_virtually(lambda: _run(how))

    (need,) = needs.items
    group = need.failure
    assert (need.code, group.error, group.place.split()[-1], group.source, group.through) == CASES[how]
    assert group.place.startswith("test_origins.py:")
    assert "4111" not in encode(needs)
    assert need.text in printed
    assert f"loom {'rerun' if need.code == 'failed' else 'resume'} it" in printed


def test_a_handled_failure_of_a_child_needs_nobody():
    needs, printed = run_virtually(lambda: _run("handled"))

    assert [(group.error, group.is_child) for group in needs.other_failures] == [("Declined", True)]
    assert printed.startswith("Nothing needs you.")


@pytest.mark.parametrize(
    ("files", "place"),
    [
        (["C:\\shop\\orders.py", "C:\\Python\\Lib\\json\\decoder.py"], "orders.py"),
        (["/v/lib/python3.12/site-packages/shop/a.py", "/v/lib/python3.12/site-packages/httpx/b.py"], "a.py"),
        (["/v/lib/python3.12/site-packages/loom/worker/steps.py", "/srv/loom/orders.py"], "orders.py"),
        (["/srv/ledger.py", "/v/site-packages/asyncpg/connection.py", "asyncpg/protocol/protocol.pyx"], "ledger.py"),
        (["/src/loom/worker/steps.py", "/src/loom/hooks.py", "/v/site-packages/shop/a.py"], "a.py"),
        (["/v/site-packages/loom/worker/steps.py", "/srv/loom/agents/a.py", "/srv/loom/hooks.py"], "hooks.py"),
        (["/v/site-packages/loom/agents/openai.py", "/v/site-packages/agents/run.py", "/srv/tools.py"], "tools.py"),
    ],
)
def test_the_place_is_in_the_users_code(files, place):
    """A traceback that the message quotes doesn't count."""
    message = 'the server said:\nTraceback (most recent call last):\n  File "/far/away.py", line 9, in g'
    frames = "".join(f'  File "{file}", line 1, in f\n    code\n' for file in files)
    traceback = f"Traceback (most recent call last):\n{frames}Oops: {message}\n"

    assert read_origin({"type": "Oops", "message": message, "traceback": traceback}).place == f"{place}:1 in f"


def test_a_long_traceback_keeps_the_users_line():
    """A framework's frames, or a long message, would push it out."""
    try:
        raise ValueError("x" * 20_000)
    except ValueError as error:
        described = describe_exception(error)

    assert len(described["traceback"]) <= TRACEBACK_CHARS_MAX
    assert read_origin(described).source == 'raise ValueError("x" * 20_000)'


@pytest.mark.parametrize(
    ("how", "begins", "ends"),
    [
        ("step", "it failed: charge: Declined at ", " in charge"),
        ("bug", "it is blocked: KeyError at ", " in pay `{}[how]`"),
    ],
)
def test_the_workers_error_begins_with_the_execution_and_the_line(how, begins, ends, caplog):
    run_virtually(lambda: _run(how))

    (line,) = [record.getMessage().splitlines()[0] for record in caplog.records if record.levelname == "ERROR"]
    assert line.startswith(f"{begins}{Path(__file__).as_posix()}:")
    assert line.endswith(ends)
