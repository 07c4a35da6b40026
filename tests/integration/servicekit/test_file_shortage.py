"""A server without a free file descriptor logs that rarely, and accepts connections again afterwards."""

import socket
import subprocess
import sys

import httpx
import pytest

from tests.fixtures import forking
from tests.fixtures.ports import keepable_ports
from tests.fixtures.waiting import block_until

SERVER = """
import asyncio, logging, resource, sys
from loom_servicekit.process.app import create_app
from loom_servicekit.process.server import server

async def main():
    logging.basicConfig(filename=sys.argv[2])
    serving = server(create_app([]), host="127.0.0.1", port=int(sys.argv[1]))
    task = asyncio.create_task(serving.serve())
    while not serving.started:
        await asyncio.sleep(0.01)
    await asyncio.to_thread(print, "started", flush=True)
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    for soft in (3, limits[0]):
        await asyncio.to_thread(input)
        resource.setrlimit(resource.RLIMIT_NOFILE, (soft, limits[1]))
        print("set", flush=True)
    await task

asyncio.run(main())
"""


@pytest.mark.exhaustive
def test_a_server_logs_one_line_about_its_lack_of_descriptors(tmp_path):
    """Asyncio would log a traceback for each place in the socket's backlog."""
    (port,) = keepable_ports(1)
    log = tmp_path / "log"
    words = [sys.executable, "-c", SERVER, str(port), str(log)]
    with forking.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:

        def change_limit():
            print(file=process.stdin, flush=True)
            assert process.stdout.readline() == "set\n"

        try:
            assert process.stdout.readline() == "started\n"
            change_limit()
            with socket.create_connection(("127.0.0.1", port)):
                block_until(log.read_text)
            change_limit()

            assert httpx.get(f"http://127.0.0.1:{port}/healthz/live", timeout=30).status_code == 200
        finally:
            process.kill()

    (line,) = log.read_text().splitlines()
    assert "can't accept connections (Too many open files)" in line
