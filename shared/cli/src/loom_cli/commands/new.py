"""`loom new` creates a first workflow or job."""

from __future__ import annotations

import keyword
import re
from argparse import ArgumentParser, ArgumentTypeError, Namespace
from pathlib import Path

from loom_cli.exits import Exit
from loom_cli.frame.command import DEFAULT_URL, Command, Session, point_at

_NAME = re.compile(r"[a-z][a-z0-9_]{0,59}")

TEMPLATE = '''"""A first workflow. Run `loom dev NAME.py`, then `loom start NAME --wait` in another terminal."""

import loom


@loom.step
async def STEP(name: str) -> str:
    """Steps do the work with side effects. Loom records the result, so a completed step doesn't run again."""
    return f"Hello, {name}!"


# `strict` stops a mistake before its effect, such as an HTTP call outside a step, or a missing `await`.
# A step that raises is tried again for an hour (3600 seconds). Without `retry`, five attempts end within three seconds.
@loom.workflow(strict=True, retry=loom.Retry(duration=3600))
async def NAME(ctx: loom.Context, name: str = "world") -> str:
    """Kill the worker during the sleep and restart it: the workflow continues, and `STEP` doesn't run again."""
    greeting = await STEP(name)
    await ctx.sleep(1)
    return greeting
'''

JOB_TEMPLATE = '''"""A first job. Run `loom dev NAME.py`, then `loom start NAME --wait` in another terminal."""

import loom


# A job that raises is tried again for an hour (3600 seconds). Without `retry`, five attempts end within three seconds.
# If the job may hang, crash or compute for long, add `process=True` and a `timeout`, so that Loom can kill it.
@loom.job(retry=loom.Retry(duration=3600))
def NAME(name: str = "world") -> str:
    """Do your work here, sync or async. After a crash the function runs again, so make it safe to repeat."""
    return f"Welcome, {name}!"
'''


def _declare(parser: ArgumentParser) -> None:
    parser.add_argument(
        "name", metavar="NAME", type=_name, help="workflow name; the file is NAME.py in the current folder"
    )
    parser.add_argument("--job", action="store_true", help="write a background job instead of a workflow")


async def _new(args: Namespace, session: Session) -> Exit:
    path, output = Path(f"{args.name}.py"), session.output
    step = "welcome" if args.name == "greet" else "greet"
    template = JOB_TEMPLATE if args.job else TEMPLATE
    if not _write(path, template.replace("STEP", step).replace("NAME", args.name)):
        output.say(f"loom: {path} already exists; choose another name")
        return Exit.USAGE
    output.value({"path": str(path), "workflow": args.name}, str(path))
    output.hint(output.commands.format_local("dev", str(path)), "starts Loom and a worker; leave them running")
    start = point_at(output.commands, DEFAULT_URL).format("start", args.name, wait=True)
    output.hint(start, f"in a second terminal: runs the {'job' if args.job else 'workflow'} and prints its result")
    return Exit.COMPLETED


def _write(path: Path, text: str) -> bool:
    try:
        with path.open("x", encoding="utf-8") as file:
            file.write(text)
    except FileExistsError:
        return False
    return True


def _name(text: str) -> str:
    name = text.replace("-", "_")
    if not _NAME.fullmatch(name) or keyword.iskeyword(name) or name == "loom":
        raise ArgumentTypeError(f"{text!r} is not a valid workflow name; use lowercase letters, digits and _")
    return name


DETAILS = "The job, or each step of the workflow, is retried for an hour. The command never overwrites a file."
COMMAND = Command("new", _declare, _new, details=DETAILS)
