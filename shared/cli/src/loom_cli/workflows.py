"""`loom new` creates a first workflow. `loom run` runs a worker for the workflows of a file or module."""

from __future__ import annotations

import asyncio
import importlib
import importlib.util
import inspect
import keyword
import logging
import os
import re
import secrets
import sys
from argparse import SUPPRESS, ArgumentParser, ArgumentTypeError, Namespace
from collections.abc import Iterable
from pathlib import Path
from traceback import StackSummary, TracebackException, walk_tb
from types import ModuleType
from typing import TYPE_CHECKING, Any

from loom.errors import Contended
from loom.kernel import calls as c
from loom.stores.event_store import EventStore
from loom_cli.command import Command, Session, declare_server, duration, json_or_text
from loom_cli.dev_workers import end_with_parent, run_until_change
from loom_cli.execution_commands import make_id, read_input
from loom_cli.exits import Exit
from loom_cli.output import Output
from loom_cli.sources import Sources, list_failed
from loom_cli.waiting import report_end

if TYPE_CHECKING:
    from loom.worker.registry import Workflow
    from loom.worker.runner import Worker

# --- new --------------------------------------------------------------------------------------------------------------


_NAME = re.compile(r"[a-z][a-z0-9_]{0,59}")

TEMPLATE = '''"""A first workflow. Run `loom dev NAME.py`, then `loom start NAME --wait` in another terminal."""

import loom


@loom.step
async def greet(name: str) -> str:
    """Steps do the work with side effects. Loom records the result, so a completed step doesn't run again."""
    return f"Hello, {name}!"


@loom.workflow
async def NAME(ctx: loom.Context, name: str = "world") -> str:
    """Kill the worker during the sleep and restart it: the workflow continues, and `greet` doesn't run again."""
    greeting = await greet(name)
    await ctx.sleep(1)
    return greeting
'''


def _declare_new(parser: ArgumentParser) -> None:
    parser.add_argument(
        "name", metavar="NAME", type=_name, help="workflow name; the file is NAME.py in the current folder"
    )


async def _new(args: Namespace, session: Session) -> Exit:
    path = Path(f"{args.name}.py")
    if not _write(path, TEMPLATE.replace("NAME", args.name)):
        session.output.note(f"loom: {path} already exists; choose another name")
        return Exit.USAGE
    session.output.value({"path": str(path), "workflow": args.name}, str(path))
    session.output.hint(f"loom dev {path}", "starts Loom and a worker; leave them running")
    session.output.hint(
        f"loom start {args.name} --wait", "in a second terminal: runs the workflow and prints its result"
    )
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


# --- run --------------------------------------------------------------------------------------------------------------

_PAUSE_S = 1.0  # between two attempts to reach the server
_POLL_MS = 5_000  # a worker that is stopped waits for the end of its poll
_ONE_POLL_MS = 500  # of a worker that stops after one execution


def _declare_run(parser: ArgumentParser) -> None:
    parser.add_argument(
        "target", metavar="TARGET", help="file or module, such as hello.py; for one workflow of it, hello.py:hello"
    )
    parser.add_argument(
        "args",
        metavar="ARG",
        nargs="*",
        default=[],
        type=json_or_text,
        help="with --start: argument, as JSON or text; repeatable",
    )
    parser.add_argument("--start", action="store_true", help="start the workflow, print its result and exit")
    parser.add_argument("--queue", default="default", help="queue to take executions from (default: default)")
    parser.add_argument(
        "--concurrency", type=int, default=10, metavar="N", help="steps to run at the same time (default: 10)"
    )
    parser.add_argument(
        "--lease",
        type=duration,
        default=60_000,
        metavar="DURATION",
        help="time until others take over after a crash (default: 60s)",
    )
    parser.add_argument(
        "--drain",
        type=duration,
        default=20_000,
        metavar="DURATION",
        help="time for steps to finish after SIGTERM (default: 20s)",
    )
    parser.add_argument("--name", help="worker name; after a crash, a restart with the same name doesn't wait")
    parser.add_argument(
        "--metrics-port", type=int, metavar="PORT", help="port for metrics (default: LOOM_METRICS_PORT)"
    )
    parser.add_argument("--dev", type=int, metavar="PID", help=SUPPRESS)  # process of the `loom dev` that started this
    declare_server(parser)


async def _run(args: Namespace, session: Session) -> Exit:
    from loom.worker.isolation.trial import is_trial

    if args.dev and not is_trial():
        return await _run_for_dev(args, session)
    try:
        workflows = find_workflows(args.target)
    except Exception as error:
        return _report_target(error, session.output)
    return await _run_workflows(args, session, workflows)


async def _run_for_dev(args: Namespace, session: Session) -> Exit:
    """Run the worker until a source file changes. If the target can't be loaded, wait for a change, too."""
    sources, parent = Sources(), asyncio.create_task(end_with_parent(args.dev))
    try:
        workflows = find_workflows(args.target)
    except Exception as error:
        _report_target(error, session.output)
        session.output.note(f"loom: waiting until {args.target} changes")
        await sources.await_change(args.target, *list_failed(error))
        return Exit.COMPLETED
    exit = await run_until_change(_run_workflows(args, session, workflows), sources, session.output)
    parent.cancel()
    return exit


def _report_target(error: Exception, output: Output) -> Exit:
    """Print why the workflows of a target can't be loaded, and return the exit code."""
    if isinstance(error, NoTarget):
        output.note(f"loom: no-target: {error}")
        return Exit.USAGE
    for line in format_file_error(error):
        output.note(line)
    return Exit.FAILED


async def _run_workflows(args: Namespace, session: Session, workflows: tuple[Workflow[..., Any], ...]) -> Exit:
    from loom.worker.registry import register

    output = session.output
    try:
        register(workflows)
    except ValueError as error:
        output.note(f"loom: usage: {error}")
        return Exit.USAGE
    if args.start and len(workflows) > 1:
        names = ", ".join(f"{args.target}:{workflow.name}" for workflow in workflows)
        output.note(f"loom: which-one: --start runs one workflow; choose one of {names}")
        return Exit.USAGE
    return await _work(args, session, workflows)


async def _work(args: Namespace, session: Session, workflows: tuple[Workflow[..., Any], ...]) -> Exit:
    from loom.worker.isolation.trial import is_trial
    from loom.worker.leases.names import NameTaken
    from loom.worker.runner import IncompatibleStore, WrongLease
    from loom_servicekit.observing.logs import log_settings, log_to_stderr
    from loom_servicekit.observing.metric_export import export_metrics, metrics_settings

    log_to_stderr(log_settings(os.environ).log, logging.WARNING)
    if is_trial():  # a worker has started this process to run one quarantined execution on its own
        await _make_worker(args, workflows).run(owns_process=True)
        return Exit.COMPLETED
    port = {} if args.metrics_port is None else {"LOOM_METRICS_PORT": str(args.metrics_port)}
    settings = metrics_settings({**os.environ, **port})
    async with session.connect(args.url) as server:
        await (server.store.ask(c.ReadStore()) if args.start else _await_server(server.store, session.output, args.url))
        try:
            worker = _make_worker(args, workflows)
        except ValueError as error:
            session.output.note(f"loom: usage: {error}")
            return Exit.USAGE
        _announce(args, session.output, workflows, worker.owner)
        try:
            with export_metrics("worker", {"worker"}, settings):
                return await _run_worker(args, session.output, server.store, workflows, worker)
        except IncompatibleStore as error:
            session.output.note(f"loom: wrong-store: {error}: use the same version of Loom for worker and server")
        except WrongLease as error:
            session.output.note(f"loom: wrong-lease: {error}: change --lease")
        except NameTaken as error:
            session.output.note(f"loom: name-taken: {error}")
        return Exit.FAILED


def _make_worker(args: Namespace, workflows: tuple[Workflow[..., Any], ...]) -> Worker:
    from loom.worker.runner import Worker

    return Worker(
        args.url,
        workflows,
        name=args.name,
        queue=args.queue,
        namespace=args.namespace,
        ttl_ms=args.lease,
        concurrency=args.concurrency,
        drain_ms=args.drain,
        poll_wait_ms=_ONE_POLL_MS if args.start else _POLL_MS,
    )


async def _run_worker(
    args: Namespace, output: Output, store: EventStore, workflows: tuple[Workflow[..., Any], ...], worker: Worker
) -> Exit:
    working = asyncio.create_task(worker.run(owns_process=True))
    try:
        if args.start:
            return await _start(args, output, store, workflows[0], working)
        await working
    finally:
        worker.stop()
        await asyncio.wait({working})
    return Exit.COMPLETED


async def _await_server(store: EventStore, output: Output, url: str) -> None:
    """Wait until the server responds. Report the wait once, or the worker would seem to be working."""
    is_reported = False
    while True:
        try:
            await store.ask(c.ReadStore())
            return
        except Contended as error:
            if not is_reported:
                output.problem(error, url)
                output.note("loom: waiting for the server")
            is_reported = True
            await asyncio.sleep(_PAUSE_S)


async def _start(
    args: Namespace, output: Output, store: EventStore, workflow: Workflow[..., Any], working: asyncio.Task[None]
) -> Exit:
    """Start an execution and print its result. If the worker is stopped first, say how to get the result later."""
    call = c.Start(
        namespace=args.namespace,
        execution_id=make_id(workflow.name),
        batch_id=secrets.token_hex(16),
        workflow=workflow.name,
        code_version=workflow.version,
        queue=args.queue,
        input=read_input(args.args),
    )
    await store.ask(call)
    ending = asyncio.ensure_future(report_end(store, output, call.namespace, call.execution_id, None))
    await asyncio.wait({ending, working}, return_when=asyncio.FIRST_COMPLETED)
    if ending.done():
        return ending.result()
    ending.cancel()
    await working
    output.hint(f"loom result {call.execution_id}", "the execution continues as soon as a worker runs")
    return Exit.COMPLETED


def _announce(args: Namespace, output: Output, workflows: Iterable[Workflow[..., Any]], owner: str) -> None:
    for workflow in workflows:
        if args.dev:
            output.note(f"{args.target}: a worker runs {workflow.key}")
        else:
            place = f"queue {args.queue} in namespace {args.namespace} at {args.url}"
            output.note(f"{owner} runs {workflow.key} from {place}")
        if not args.start:
            named = workflow.name if workflow.version == "0" else workflow.key
            words = " ".join((named, *list_parameters(workflow), "--wait"))
            output.hint(f"loom start {words}")
    if not args.dev:
        output.note("Ctrl-C stops the worker within some seconds, after its running steps")


# --- the workflows of a file or a module ------------------------------------------------------------------------------


class NoTarget(Exception):
    """The target has no workflow. The message names what was not found."""


def find_workflows(target: str) -> tuple[Workflow[..., Any], ...]:
    """Return the workflows of `hello`, `hello.py` or `package.module`, or with `:name` only the one of that name.

    Workflows that the module imports are included. Two may have the same name and version, which a worker refuses.
    Raises NoTarget if there are none, and whatever the module raises.
    """
    from loom.worker.registry import Workflow

    place, _, name = target.partition(":")
    module = _load(place)
    found = tuple(dict.fromkeys(each for each in vars(module).values() if isinstance(each, Workflow)))
    if name:
        found = tuple(each for each in found if name in (each.name, each.function.__name__))
    if not found:
        missing = f"workflow {name}" if name else "function decorated with @loom.workflow"
        raise NoTarget(f"{place} has no {missing}")
    return found


def _load(place: str) -> ModuleType:
    here = str(Path.cwd())
    if here not in sys.path:
        sys.path.insert(0, here)
    path = Path(place if place.endswith(".py") else f"{place}.py")
    if path.is_file():
        return _load_file(path)
    if not place.endswith(".py") and _is_module(place):
        return importlib.import_module(place)
    raise NoTarget(f"no file {path} and no module {place} found")


def _load_file(path: Path) -> ModuleType:
    folder = str(path.resolve().parent)
    if folder not in sys.path:
        sys.path.insert(0, folder)  # so that the file can import its neighbours
    spec = importlib.util.spec_from_file_location(path.stem, path)
    assert spec is not None
    assert spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    sys.modules[path.stem] = module
    spec.loader.exec_module(module)
    return module


def _is_module(name: str) -> bool:
    try:
        return importlib.util.find_spec(name) is not None
    except (ImportError, ValueError):  # its parent is not a package, or the name is not valid
        return False


_LOADERS = ("importlib", "loom", "loom_cli")  # packages whose frames say nothing about a mistake in the user's file


def format_file_error(error: Exception) -> list[str]:
    """Return the lines of the traceback of an error in a workflow file, without the frames of Loom and importlib."""
    report = TracebackException.from_exception(error)
    packages = [frame.f_globals.get("__name__", "").partition(".")[0] for frame, _ in walk_tb(error.__traceback__)]
    stack = zip(report.stack, packages, strict=True)
    report.stack = StackSummary.from_list([line for line, package in stack if package not in _LOADERS])
    return "".join(report.format()).splitlines()


def list_parameters(workflow: Workflow[..., Any]) -> tuple[str, ...]:
    """Return the names of the required arguments, without the context."""
    given = list(inspect.signature(workflow.function).parameters.values())[1:]
    plain = (inspect.Parameter.POSITIONAL_ONLY, inspect.Parameter.POSITIONAL_OR_KEYWORD)
    return tuple(each.name.upper() for each in given if each.kind in plain and each.default is inspect.Parameter.empty)


COMMANDS = (
    Command("new", "create a file with a first workflow", _declare_new, _new),
    Command("run", "run a worker for the workflows of a file or module", _declare_run, _run, service="worker"),
)
