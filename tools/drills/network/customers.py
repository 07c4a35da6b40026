"""The storm's orders at a fixed rate: `python -m tools.drills.network.customers URL HISTORY ORDERS`.

No customer waits for another one, so a start that hangs delays only its own order. SIGTERM ends the starts.
"""

from __future__ import annotations

import asyncio
import json
import signal
import sys
import time
from functools import partial
from itertools import count
from pathlib import Path

import loom
from tools.drills.storm.history import Record, RecordingStore
from tools.drills.storm.load import insist
from tools.drills.storm.workflows import GO, parent
from tools.drills.waiting import is_set_within

EVERY_S = 2.0
MESSAGE_S = 2.0  # after the start


async def order_until_stopped(url: str, history: Path, orders: Path) -> None:
    """Return when SIGTERM has come, and all orders have ended. `orders` gets a line for each beginning and end."""
    stopped = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopped.set)
    async with loom.Client(url) as plain, asyncio.TaskGroup() as customers:
        client = loom.Client(RecordingStore(plain.store, Record(history)))
        for number in count():
            customers.create_task(_order(client, f"{history.stem}-{number:04}", orders))
            if await is_set_within(stopped, EVERY_S):
                return


async def _order(client: loom.Client, id: str, orders: Path) -> None:
    _note(orders, id, "begun")
    await insist(partial(client.start, parent.options(id=id, key=f"start {id}"), id))
    await asyncio.sleep(MESSAGE_S)
    await insist(partial(client.send, id, GO, {"to": id}, id=f"{id}-{GO}"))
    await insist(partial(client.result, id))
    _note(orders, id, "ended")


def _note(orders: Path, id: str, event: str) -> None:
    with orders.open("a") as file:
        file.write(json.dumps({"id": id, event: time.monotonic()}) + "\n")


if __name__ == "__main__":
    asyncio.run(order_until_stopped(sys.argv[1], Path(sys.argv[2]), Path(sys.argv[3])))
