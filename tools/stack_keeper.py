"""Runs a stack for `make up` and `make down`, beyond the end of the command.

    python -m tools.stack_keeper up FOLDER       start a keeper, wait until all services are ready, print addresses
    python -m tools.stack_keeper down FOLDER     stop the keeper, which stops all processes by their ids
    python -m tools.stack_keeper hold FOLDER     run the keeper until SIGTERM

The keeper restarts a replica that died, as Kubernetes does, and writes the running processes into FOLDER/state.json.
"""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
import sys
import time
from argparse import SUPPRESS, ArgumentParser
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any

import httpx

from tests.fixtures.jaeger import Jaeger, running_jaeger
from tests.fixtures.patience import await_start
from tests.fixtures.stack import Stack, running_stack

PROC = Path("/proc")
STATE = "state.json"
KEEPER_LOG = "keeper.log"
VARIABLES = "env"
STOPS = (signal.SIGTERM, signal.SIGINT)
UP_S = 180
DOWN_S = 60
LOOK_S = 0.5
REPLICAS = 2
WATCHED = {"LOOM_TRACING_RATIO": "1"}
"""Record every trace, because a stack this small is only traced to look at all of them."""


def main(words: list[str]) -> int:
    """Run a command. Returns 0 on success, 1 on failure, 2 for wrong arguments."""
    parser = ArgumentParser(prog="make up")
    parser.add_argument("act", choices=("up", "down", "hold"), help=SUPPRESS)
    parser.add_argument("folder", type=Path, help=SUPPRESS)
    parser.add_argument("--jaeger", action="store_true", help="also start a Jaeger, and send all traces there")
    parser.add_argument("--worker", type=Path, metavar="FILE", help="also start a worker for this file's workflows")
    args = parser.parse_args(words)
    if args.worker and not args.worker.is_file():
        parser.error(f"{args.worker} is not a file: name one such as examples/tour.py")
    if args.act == "up":
        return up(args.folder, words[2:])
    if args.act == "down":
        return down(args.folder)
    return hold(args.folder, args.worker, with_jaeger=args.jaeger)


# --- up and down ------------------------------------------------------------------------------------------------------


def up(folder: Path, flags: Sequence[str] = ()) -> int:
    """Start a keeper in its own session, so that it outlives the terminal."""
    if _keeper(folder) is not None:
        print(f"a stack is already running: see {folder / STATE}, or stop it with `make down`", file=sys.stderr)
        return 1
    _clean_up(read_state(folder))
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    with (folder / KEEPER_LOG).open("wb") as log:
        keeper = subprocess.Popen(
            [sys.executable, "-m", "tools.stack_keeper", "hold", str(folder), *flags],
            stdout=log,
            stderr=log,
            stdin=subprocess.DEVNULL,
            start_new_session=True,
        )
    # From now on `make down` finds this keeper, and a second `make up` doesn't take its folder.
    _replace_state(folder, {"ready": False, "keeper": keeper.pid, "began": read_start_ticks(keeper.pid)})
    deadline = time.monotonic() + UP_S
    while time.monotonic() < deadline and keeper.poll() is None:
        if (state := read_state(folder)) and state["ready"]:
            print(format_addresses(state, folder))
            return 0
        time.sleep(0.1)
    if keeper.poll() is None:
        reason = f"it wasn't ready after {UP_S} s. The machine may be busy: read the logs in {folder}, and try again"
        keeper.terminate()
        with suppress(subprocess.TimeoutExpired):
            keeper.wait(DOWN_S)
    else:
        reason = (folder / KEEPER_LOG).read_text() or f"its keeper has exited with code {keeper.returncode}"
    print(f"the stack did not start: {reason}", file=sys.stderr)
    return 1


def down(folder: Path) -> int:
    """Stop the keeper. If it was killed, kill the processes and remove the folders that it recorded."""
    state = read_state(folder)
    keeper = _keeper(folder)
    if keeper is not None:
        os.kill(keeper, signal.SIGTERM)
        _await_end(keeper)
    pids = _clean_up(state)
    print("stopped" if state else "no stack is running", *(f"(killed {pid})" for pid in pids))
    (folder / STATE).unlink(missing_ok=True)
    return 0


def _clean_up(state: Mapping[str, Any] | None) -> list[str]:
    """Kill the processes and remove the folders that a killed keeper has left. Returns the process ids."""
    pids = [pid for pid, at in (state or {}).get("processes", {}).items() if _is_same_process(int(pid), at)]
    for pid in pids:
        os.kill(int(pid), signal.SIGKILL)
    for path in (state or {}).get("folders", ()):
        shutil.rmtree(path, ignore_errors=True)
    return pids


def _keeper(folder: Path) -> int | None:
    """Return the process id of the keeper. None if it has ended, even if another process has its id now."""
    state = read_state(folder)
    if state is None:
        return None
    pid = int(state["keeper"])
    return pid if _is_same_process(pid, state["began"]) else None


def _is_same_process(pid: int, began: str | None) -> bool:
    """Without a start time, nothing shows that the id hasn't gone to a stranger's process, as after a reboot."""
    return began is not None and read_start_ticks(pid) == began


def _await_end(pid: int) -> None:
    first = read_start_ticks(pid)
    deadline = time.monotonic() + DOWN_S
    while time.monotonic() < deadline and _is_same_process(pid, first):
        time.sleep(0.05)


def read_start_ticks(pid: int) -> str | None:
    """Return the start time of a process, or None. An id alone may belong to a new process by now."""
    try:
        if PROC.is_dir():
            return (PROC / f"{pid}/stat").read_text().rpartition(")")[2].split()[19]
        # macOS has no /proc. The text of `ps` must not depend on the user's language or time zone.
        environ = {**os.environ, "LC_ALL": "C", "TZ": "UTC"}
        asked = subprocess.run(["ps", "-o", "lstart=", "-p", str(pid)], env=environ, capture_output=True, check=False)
        return asked.stdout.decode().strip() or None
    except OSError:
        return None


def format_addresses(state: Mapping[str, Any], folder: Path) -> str:
    """Format the addresses of the running stack."""
    lines = [f"{role:12} {url}" for role, url in state["urls"].items()]
    lines += [f"{'postgres':12} {state['postgres']}", f"{'kafka':12} {state['kafka']}", f"{'logs':12} {folder}"]
    return "\n".join([*lines, "", f"next: source {folder / VARIABLES}   (`make down` stops the stack)"])


# --- the keeper -------------------------------------------------------------------------------------------------------


def hold(folder: Path, program: Path | None, *, with_jaeger: bool) -> int:
    """Run the stack until SIGTERM or SIGINT. Both also end a start, which would otherwise go on unseen."""
    for number in STOPS:
        signal.signal(number, _stop_once)
    with ExitStack() as opened:
        jaeger = opened.enter_context(running_jaeger()) if with_jaeger else None
        environ = WATCHED | (jaeger.environ if jaeger else {})
        stack = opened.enter_context(running_stack(replicas=REPLICAS, environ=environ, folder=folder))
        others = [jaeger.pid] if jaeger else []
        if program:
            others.append(opened.enter_context(_running_worker(stack, program, environ)))
        _write_variables(folder, stack, jaeger)
        write_state(folder, stack, jaeger, others)
        while True:
            time.sleep(LOOK_S)
            dead = [replica for replica in stack.replicas.values() if not replica.runs]
            for replica in dead:
                replica.start()
            if dead:
                write_state(folder, stack, jaeger, others)


def _stop_once(number: int, frame: object) -> None:
    for each in STOPS:
        signal.signal(each, lambda *_: None)  # a second signal would cut the cleanup short
    sys.exit(0)


@contextmanager
def _running_worker(stack: Stack, program: Path, environ: Mapping[str, str]) -> Iterator[int]:
    """Yield the process id of a worker that has polled, because a start by name fails before that."""
    log = stack.folder / "worker.log"
    words = [sys.executable, "-m", "loom_cli", "run", str(program), "--url", stack.url, "-n", "default"]

    def has_polled() -> bool:
        return bool(
            httpx.get(f"{stack.url}/v1/namespaces/default/workers", trust_env=False, timeout=UP_S).json().get("items")
        )

    with (
        log.open("wb") as file,
        subprocess.Popen(words, env={**os.environ, **environ}, stdout=file, stderr=file) as worker,
    ):
        try:
            if not await_start(worker, has_polled, UP_S):
                sys.exit(f"the worker of {program} did not start: {log.read_text()}")
            yield worker.pid
        finally:
            worker.kill()  # its store ends, too, so nothing is worth a drain


def _write_variables(folder: Path, stack: Stack, jaeger: Jaeger | None) -> None:
    variables = {"LOOM_URL": stack.url, "LOOM_DB_OWNER_URL": stack.owner_url}
    if stack.kafka:
        variables["LOOM_KAFKA_BOOTSTRAP"] = stack.kafka.bootstrap
    if jaeger:
        variables["JAEGER_URL"] = jaeger.url
    (folder / VARIABLES).write_text("".join(f"export {name}={value}\n" for name, value in variables.items()))


def write_state(folder: Path, stack: Stack, jaeger: Jaeger | None, others: Sequence[int]) -> None:
    """Write the state of a stack that is ready. `others`: the ids of the processes beside the stack."""
    urls = {role: balancer.url for role, balancer in stack.balancers.items()}
    if jaeger:
        urls["jaeger"] = jaeger.url
    pids = [*others, *(replica.pid for replica in stack.replicas.values())]
    pids += [server.pid for server in (stack.postgres.process, *(node.process for node in _nodes(stack))) if server]
    state = {
        "ready": True,
        "keeper": os.getpid(),
        "began": read_start_ticks(os.getpid()),
        "urls": urls,
        "replicas": {
            name: {"role": replica.role, "pid": replica.pid, "url": replica.url}
            for name, replica in stack.replicas.items()
        },
        "postgres": stack.owner_url,
        "kafka": stack.kafka.bootstrap if stack.kafka else None,
        "processes": {str(pid): read_start_ticks(pid) for pid in pids},
        "folders": [str(place) for place in (stack.postgres.folder, stack.kafka and stack.kafka.folder) if place],
    }
    _replace_state(folder, state)


def _replace_state(folder: Path, state: Mapping[str, Any]) -> None:
    """Replace the file at once, so that a reader never sees half of it."""
    new = folder / f"{STATE}.new"
    new.write_text(json.dumps(state, indent=1))
    new.replace(folder / STATE)


def _nodes(stack: Stack) -> tuple[Any, ...]:
    return stack.kafka.nodes if stack.kafka else ()


def read_state(folder: Path) -> dict[str, Any] | None:
    """Return the state of the running stack, or None if none was started."""
    try:
        state: dict[str, Any] = json.loads((folder / STATE).read_text())
    except FileNotFoundError:
        return None
    return state


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
