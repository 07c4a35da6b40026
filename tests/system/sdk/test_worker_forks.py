"""Steps may start processes in every way that Python offers. The worker survives, and stays the only one."""

import json
import subprocess
import sys

import pytest

PROGRAM = """
import asyncio, json, multiprocessing, os, select, signal, subprocess, sys, time
from concurrent.futures import ProcessPoolExecutor
import loom
from loom.clock import SystemClock
from loom.stores.memory import MemoryEventStore

forking = multiprocessing.get_context("fork")

def pool():
    with forking.Pool(2) as pool:
        return pool.map(abs, [-1, -2])

def executor():
    with ProcessPoolExecutor(2, forking) as pool:
        return list(pool.map(abs, [-1, -2]))

def wait_for(child):
    return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])

def end_at_once():
    codes = set()
    for _ in range(10):
        if (child := os.fork()) == 0:
            time.sleep(3600)
        os.kill(child, signal.SIGTERM)
        codes.add(wait_for(child))
    return list(codes)

def interrupt():
    ready, write = os.pipe()
    if (child := os.fork()) == 0:
        try:
            os.write(write, b"!")
            while True:
                time.sleep(0.01)
                # In the fork of a thread, Python 3.14 overlooks a signal between two sleeps. This call looks for one.
                signal.pthread_sigmask(signal.SIG_BLOCK, ())
        except KeyboardInterrupt:
            os._exit(7)
    os.close(write)
    os.read(ready, 1)
    os.kill(child, signal.SIGINT)
    if not select.select([ready], [], [], 5)[0]:  # Python drops a KeyboardInterrupt that meets a finalizer
        os.kill(child, signal.SIGINT)
    return wait_for(child)

def leave_with(how):
    child = os.fork()
    return wait_for(child) if child else how()

def leave():
    return [leave_with(lambda: sys.exit(3)), leave_with(lambda: 1 / 0)]

def fall_through():
    return leave_with(lambda: None)

def command():
    with subprocess.Popen(["sleep", "3600"], preexec_fn=os.getpid) as process:
        process.terminate()
    return process.returncode

WAYS = [pool, executor, end_at_once, interrupt, leave, fall_through, command]

async def on_the_loop(way):
    return way()

@loom.workflow(retry=None)
async def fork(ctx):
    results = {way.__name__: [await ctx.step("sync", way)] for way in WAYS}
    for way in WAYS:
        results[way.__name__].append(await ctx.step("async", lambda: on_the_loop(way)))
    return results

async def main(owns_process):
    client = loom.Client(MemoryEventStore(SystemClock()))
    worker = loom.Worker(client, [fork], idle_ms=10)
    if not owns_process:  # as in a web server
        asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, worker.stop)
    working = asyncio.create_task(worker.run(owns_process=owns_process))
    results = await (await client.start(fork)).result(timeout=30)
    print(json.dumps({"results": results, "is_working": not working.done()}))
    os.kill(os.getpid(), signal.SIGTERM)
    await working

asyncio.run(main(sys.argv[1] == "own"))
"""

EXPECTED = {
    "pool": [1, 2],
    "executor": [1, 2],
    "end_at_once": [-15],
    "interrupt": 7,
    "leave": [3, 1],
    "fall_through": 0,
    "command": -15,
}


def run_program(program: str, *words: str) -> str:
    """Return the output of a program, which must succeed. `timeout` also ends the processes that it has forked."""
    command = ["timeout", "--signal=KILL", "45", sys.executable, "-c", program, *words]
    ended = subprocess.run(command, capture_output=True, text=True, check=False)
    assert ended.returncode == 0, ended.stderr
    return ended.stdout


@pytest.mark.parametrize("process", ["own", "shared"])
def test_a_worker_survives_the_processes_of_its_steps(process: str):
    """Afterwards SIGTERM still stops it."""
    output = json.loads(run_program(PROGRAM, process))

    assert output == {"results": {way: [result] * 2 for way, result in EXPECTED.items()}, "is_working": True}


NAMED = """
import os
from loom.worker.leases.names import WorkerName

started, go = os.pipe(), os.pipe()
with WorkerName("w"):
    if os.fork() == 0:
        os.close(go[1])
        os.write(started[1], b"!")
        os.read(go[0], 1)
        os._exit(0)
    os.read(started[0], 1)
with WorkerName("w"):
    print("taken again")
"""


def test_a_forked_process_does_not_keep_the_name_of_its_worker(tmp_path, monkeypatch):
    """The processes of a pool survive a worker that is killed, and would keep the next one from starting."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))

    assert run_program(NAMED) == "taken again\n"
