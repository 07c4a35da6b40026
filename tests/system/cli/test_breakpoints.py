"""`breakpoint()` on a real terminal and with debugpy. However long the stop lasts, no effect happens twice."""

import json
from contextlib import closing
from urllib.request import urlopen

import pytest

from tests.fixtures.cli.debuggers import Editor, on_terminal
from tests.fixtures.cli.processes import PATIENCE_S, loom, loom_dev
from tests.fixtures.ports import keepable_ports
from tests.fixtures.waiting import block_until

FLOW = """
import asyncio, logging, os, subprocess, sys
import loom

def note(effect):
    with open("ledger", "a") as ledger:
        print(effect, file=ledger)

@loom.step(timeout=1, heartbeat=1)
async def charge(cents: int) -> int:
    note("charge")
    breakpoint()
    await asyncio.sleep(0.01)
    return cents

@loom.step(timeout=1, heartbeat=1)
def ship(parcel: str) -> bool:
    note("ship")
    breakpoint()
    logging.getLogger("shop").info("the parcel has left")
    return subprocess.run(["test", "-t", "0"]).returncode == 0

@loom.workflow(strict=True)
async def order(ctx: loom.Context) -> list:
    net = 1003
    breakpoint()
    return [await charge(net + 191), await ship("tea")]

async def main():
    async with loom.embedded("data", [order], ttl_ms=3_000, serve=os.environ["ADDRESS"]) as client:
        print("result", await (await client.start(order.options(id="o"))).result())

if __name__ == "__main__":
    asyncio.run(main())
"""
LOOM = ("-m", "loom_cli")
STOPS = [("net", "1003"), ("cents", "1194"), ("parcel", "'tea'")]


@pytest.fixture
def folder(tmp_path):
    """Return a folder with the program."""
    (tmp_path / "flow.py").write_text(FLOW)
    return tmp_path


def read_head(url):
    """Return the state of the order."""
    with urlopen(f"{url}/v1/namespaces/default/executions/o", timeout=PATIENCE_S) as response:
        return json.load(response)


def outlast_lease(url):
    """Wait until the lease has been renewed beyond the whole length that it could have had at the stop."""
    until = read_head(url)["lease_until"]
    block_until(lambda: read_head(url)["lease_until"] > until + 3_000)


def pass_stops(terminal, hold=lambda: None):
    """Print a variable at each breakpoint, stay there while `hold` runs, and go on."""
    for name, value in STOPS:
        terminal.expect("(Pdb) ")
        terminal.type(f"p {name}\n")
        terminal.expect(value)
        terminal.expect("(Pdb) ")
        if name != "net":
            hold()
        terminal.type("c\n")


def read_ledger(folder):
    """Return the effects."""
    return (folder / "ledger").read_text().split()


def test_loom_dev_and_loom_replay_stop_on_the_terminal(folder):
    """A step's subprocess doesn't get the terminal, and Ctrl-C still ends everything in order."""
    with on_terminal(folder, *LOOM, "dev", "flow.py", "--port", "0") as terminal:
        terminal.expect("http://")
        url = "http://" + terminal.expect("\r").strip()
        loom("start", "order", "--id", "o", cwd=folder, LOOM_URL=url)
        pass_stops(terminal)
        terminal.expect("the parcel has left")

        assert json.loads(loom("result", "o", cwd=folder, LOOM_URL=url).stdout) == [1194, False]
        assert read_ledger(folder) == ["charge", "ship"]

        with on_terminal(folder, *LOOM, "replay", "flow.py", "--id", "o", "--timeout", "2s", LOOM_URL=url) as replay:
            replay.expect("(Pdb) ")
            replay.type("import time; time.sleep(5.5); net + 1\n")  # beyond the limits of both processes
            replay.expect("1004")
            replay.type("c\n")
            replay.expect("1 fits")

        terminal.type("\x03")
        assert terminal.process.wait(PATIENCE_S) == 0


def test_loom_run_keeps_its_leases_with_the_setting(folder):
    """The stops outlast the lease, and the timeouts and heartbeats of both kinds of steps."""
    with loom_dev(folder) as (_, announced):
        url = announced["url"]
        loom("start", "order", "--id", "o", cwd=folder, LOOM_URL=url)
        with on_terminal(folder, *LOOM, "run", "flow.py", "--lease", "3s", LOOM_URL=url, LOOM_DEBUG="1") as terminal:
            pass_stops(terminal, lambda: outlast_lease(url))

            assert loom("result", "o", cwd=folder, LOOM_URL=url).returncode == 0
            terminal.type("\x03")  # pdb has taken this signal at `continue`
            assert terminal.process.wait(PATIENCE_S) == 0

    assert "enforces no step's timeout or heartbeat" in terminal.seen
    assert read_ledger(folder) == ["charge", "ship"]


def test_without_the_setting_a_breakpoint_holds_no_work(folder):
    """The worker ends after a lease, so that others take over."""
    with loom_dev(folder) as (_, announced):
        loom("start", "order", cwd=folder, LOOM_URL=announced["url"])
        with on_terminal(folder, *LOOM, "run", "flow.py", "--lease", "3s", LOOM_URL=announced["url"]) as terminal:
            terminal.expect("set LOOM_DEBUG=1")
            terminal.expect("ending this process")

            assert terminal.process.wait(PATIENCE_S) == 1


def test_debugpy_stops_neither_the_renewals_nor_the_services_of_the_library(folder):
    """It stops all other threads of the process."""
    port, console_port = keepable_ports(2)
    address = f"127.0.0.1:{console_port}"
    listen = f"import debugpy, runpy; debugpy.listen(('127.0.0.1', {port})); print('listening', flush=True)"
    program = f"{listen}; debugpy.wait_for_client(); runpy.run_path('flow.py', run_name='__main__')"
    variables = {"ADDRESS": address, "LOOM_DEV": "1", "LOOM_DEBUG": "1"}
    with on_terminal(folder, "-Xfrozen_modules=off", "-c", program, **variables) as terminal:
        terminal.expect("listening")
        with closing(Editor(port)) as editor:
            for name, _ in STOPS:
                thread = editor.expect("stopped")["threadId"]
                if name == "cents":
                    outlast_lease(f"http://{address}")
                editor.send("continue", threadId=thread)
            terminal.expect("result [1194, True]")

    assert read_ledger(folder) == ["charge", "ship"]
