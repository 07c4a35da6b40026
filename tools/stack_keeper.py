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
from collections.abc import Mapping
from pathlib import Path
from threading import Event
from typing import Any

from tests.fixtures.stack import Stack, running_stack

STATE = "state.json"
KEEPER_LOG = "keeper.log"
UP_S = 180
DOWN_S = 60
LOOK_S = 0.5
REPLICAS = 2
WATCHED = {"LOOM_TRACING_RATIO": "1"}
"""Record every trace, because a stack this small is only traced to look at all of them."""


def main(words: list[str]) -> int:
    """Run a command. Returns 0 on success, 1 on failure, 2 for wrong arguments."""
    match words:
        case ["up", folder]:
            return up(Path(folder))
        case ["down", folder]:
            return down(Path(folder))
        case ["hold", folder]:
            return hold(Path(folder))
    print(__doc__, file=sys.stderr)
    return 2


# --- up and down ------------------------------------------------------------------------------------------------------


def up(folder: Path) -> int:
    """Start a keeper in its own session, so that it outlives the terminal."""
    if _keeper(folder) is not None:
        print(f"a stack is already running: see {folder / STATE}, or stop it with `make down`", file=sys.stderr)
        return 1
    _clean_up(read_state(folder))
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    with (folder / KEEPER_LOG).open("wb") as log:
        keeper = subprocess.Popen(
            [sys.executable, "-m", "tools.stack_keeper", "hold", str(folder)],
            stdout=log,
            stderr=log,
            stdin=subprocess.DEVNULL,
            start_new_session=True,
        )
    deadline = time.monotonic() + UP_S
    while time.monotonic() < deadline and keeper.poll() is None:
        if (state := read_state(folder)) and state["ready"]:
            print(format_addresses(state, folder))
            return 0
        time.sleep(0.1)
    keeper.terminate()
    print(f"the stack did not start: {(folder / KEEPER_LOG).read_text()}", file=sys.stderr)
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
    pids = [pid for pid, at in (state or {}).get("processes", {}).items() if read_start_ticks(int(pid)) == at]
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
    return pid if read_start_ticks(pid) == state["began"] else None


def _await_end(pid: int) -> None:
    first = read_start_ticks(pid)
    deadline = time.monotonic() + DOWN_S
    while time.monotonic() < deadline and read_start_ticks(pid) == first is not None:
        time.sleep(0.05)


def read_start_ticks(pid: int) -> str | None:
    """Return the start time of a process in kernel ticks, or None. An id alone may belong to a new process by now."""
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[19]
    except OSError:
        return None


def format_addresses(state: Mapping[str, Any], folder: Path) -> str:
    """Format the addresses of the running stack."""
    lines = [f"{role:12} {url}" for role, url in state["urls"].items()]
    lines += [f"{'postgres':12} {state['postgres']}", f"{'kafka':12} {state['kafka']}", f"{'logs':12} {folder}"]
    return "\n".join(
        [*lines, "", f"next: export LOOM_URL={state['urls']['event-store']}   (`make down` stops the stack)"]
    )


# --- the keeper -------------------------------------------------------------------------------------------------------


def hold(folder: Path) -> int:
    """Run the stack until SIGTERM or SIGINT."""
    stopping = Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: stopping.set())
    with running_stack(replicas=REPLICAS, environ=WATCHED, folder=folder) as stack:
        write_state(folder, stack)
        _keep(folder, stack, stopping)
    return 0


def _keep(folder: Path, stack: Stack, stopping: Event) -> None:
    while not stopping.wait(LOOK_S):
        dead = [replica for replica in stack.replicas.values() if not replica.runs]
        for replica in dead:
            replica.start()
        if dead:
            write_state(folder, stack)


def write_state(folder: Path, stack: Stack) -> None:
    """Write the state file. It is replaced at once, so that a reader never sees half of it."""
    pids = [replica.pid for replica in stack.replicas.values()]
    pids += [server.pid for server in (stack.postgres.process, *(node.process for node in _nodes(stack))) if server]
    state = {
        "ready": True,
        "keeper": os.getpid(),
        "began": read_start_ticks(os.getpid()),
        "urls": {role: balancer.url for role, balancer in stack.balancers.items()},
        "replicas": {
            name: {"role": replica.role, "pid": replica.pid, "url": replica.url}
            for name, replica in stack.replicas.items()
        },
        "postgres": stack.owner_url,
        "kafka": stack.kafka.bootstrap if stack.kafka else None,
        "processes": {str(pid): read_start_ticks(pid) for pid in pids},
        "folders": [str(place) for place in (stack.postgres.folder, stack.kafka and stack.kafka.folder) if place],
    }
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
