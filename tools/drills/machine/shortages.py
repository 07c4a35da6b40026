"""Scenes in which Loom's processes lack threads, a reader, file descriptors or CPU time."""

from __future__ import annotations

import asyncio
import os
import resource
import socket
import subprocess
import sys

from loom.worker.step_calls.threads import SHORTAGE_S
from tools.drills.machine import program
from tools.drills.machine.site import Site
from tools.drills.waiting import wait_for

FAULT_S = 10
EXIT_S = 75  # a lease, and time to notice its end
LOG_LINES_MAX = 50
HOGS_PER_CORE = 10
STARVED_S = 75  # longer than a lease, so that each has to be renewed

_AS_NOBODY = ("setpriv", "--ruid", "65534", "--bounding-set=-sys_admin,-sys_resource")
"""Linux exempts root from the limit on processes. This keeps root's access to files, and gives up the exemption."""


async def refuse_threads(site: Site) -> None:
    """The worker is at its limit of processes, for longer than an attempt waits."""
    await site.serve()
    site.work(before=_AS_NOBODY if os.getuid() == 0 else ())
    await (await site.client.start(program.limit_processes, 1)).result()
    in_executors = [await site.start(program.in_executor) for _ in range(3)]
    in_processes = [await site.start(program.in_process) for _ in range(2)]
    for _ in range(5):  # few enough to leave the worker room for the job that lifts the limit
        await site.order()
    await asyncio.sleep(SHORTAGE_S + 3)
    site.check(not site.read_ledger(), "the limit has refused no thread")
    await (await site.client.start(program.limit_processes, None)).result()

    async with site.load():
        later = [await site.start(program.in_executor) for _ in range(3)]
        await asyncio.sleep(3)
    await site.judge_orders()
    await site.judge_jobs([*in_processes, *later])
    await site.judge_jobs(in_executors, may_fail=True)


async def end_reader(site: Site) -> None:
    """The reader of the worker's output ends, and later a new one opens the named pipe."""
    await site.serve()
    pipe = site.folder / "pipe"
    os.mkfifo(pipe)
    reader = os.open(pipe, os.O_RDONLY | os.O_NONBLOCK)
    with pipe.open("wb") as writer:
        site.work(stdout=writer, stderr=writer)
    await site.await_status(await site.order(), "completed")

    async with site.load():
        os.close(reader)
        jobs = [await site.start(program.in_process) for _ in range(3)]
        await asyncio.sleep(FAULT_S)
        site.spawn("reader", ["cat", str(pipe)])
        await asyncio.sleep(3)
    jobs.append(await site.start(program.in_process))
    await site.judge_orders()
    await site.judge_jobs(jobs)
    heard = site.read_log("reader").split()
    site.check(site.orders[-1] in heard and jobs[-1] in heard, "the new reader gets no output")


async def stall_reader(site: Site) -> None:
    """Nobody empties the pipe of the worker's log. Then a process manager starts another worker."""
    await site.serve()
    worker = site.work(stderr=subprocess.PIPE)
    await site.await_status(await site.order(), "completed")

    async with site.load():
        await asyncio.sleep(2)
        await site.client.start(program.flood)
        site.check(await wait_for(worker.poll, EXIT_S), f"the blocked worker still runs after {EXIT_S} s")
    site.work()
    await site.judge_orders(has_crashed=True)


async def refuse_descriptors(site: Site) -> None:
    """The server has no free file descriptor, while new clients knock."""
    server = await site.serve()
    site.work()
    await site.await_status(await site.order(), "completed")
    limits = resource.prlimit(server.pid, resource.RLIMIT_NOFILE)

    async with site.load():
        await asyncio.sleep(2)
        resource.prlimit(server.pid, resource.RLIMIT_NOFILE, (3, limits[1]))
        for _ in range(FAULT_S):
            with socket.create_connection(("127.0.0.1", int(site.url.rpartition(":")[2]))):
                await asyncio.sleep(1)
        resource.prlimit(server.pid, resource.RLIMIT_NOFILE, limits)
        await asyncio.sleep(2)
    await site.judge_orders()
    log = site.read_log("server")
    site.counts["lines of the log"] = lines = len(log.splitlines())
    site.check("Too many open files" in log, "the server hasn't logged the shortage")
    site.check(lines <= LOG_LINES_MAX, f"the server has logged {lines:,} lines")


async def leak_descriptors(site: Site) -> None:
    """A worker has no free file descriptor. It must exit, or it would keep the jobs that it can't run."""
    await site.serve()
    worker = site.work()
    await site.await_status(await site.order(), "completed")

    async with site.load():
        await asyncio.sleep(2)
        resource.prlimit(worker.pid, resource.RLIMIT_NOFILE, (3, 3))
        site.check(await wait_for(worker.poll, EXIT_S), f"the worker still runs after {EXIT_S} s")
    site.work()
    # Until the exit, the steps couldn't open the ledger. Some orders have failed, and their refunds have blocked.
    await site.await_orders()
    await site.command("resume", "--blocked")
    await site.judge_orders(has_crashed=True, may_fail=True)


async def starve(site: Site) -> None:
    """Ten busy processes compete for each core. Parents must still finish, and no lease may expire."""
    await site.serve()
    site.work()
    site.work()
    await site.await_status(await site.order(), "completed")
    hog = f"import time\nend = time.monotonic() + {STARVED_S}\nwhile time.monotonic() < end: pass"

    async with site.load():
        hogs = [
            site.spawn("hogs", [sys.executable, "-S", "-c", hog])
            for _ in range(HOGS_PER_CORE * len(os.sched_getaffinity(0)))
        ]
        first = len(site.orders)
        long_job = await site.start(program.linger, STARVED_S - 5)
        await asyncio.sleep(STARVED_S - 5)
        site.counts["busy processes"] = len(hogs)
        finished = [await site.read_status(id) for id in site.orders[first : first + 20]].count("completed")
        await wait_for(lambda: all(each.poll() is not None for each in hogs))
    site.check(finished, "no order has finished under the load")
    await site.judge_orders()
    await site.judge_jobs([long_job])
