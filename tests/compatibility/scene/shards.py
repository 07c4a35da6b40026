"""The scene of shards: registered undos in a namespace of `main`, in one that a split has moved, and in a placed one.

It has databases of its own, because a split changes a whole database. A release runs this module with the arguments of
`list_places`, so it only uses public names and routes.
"""

from __future__ import annotations

import asyncio
import json
import sys
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path

from tests.compatibility.scene.checks import list_faults, read_end
from tests.compatibility.scene.comparing import read_responses
from tests.compatibility.scene.effects import workflows as w
from tests.compatibility.scene.effects.finishing import EFFECTS, ENDS
from tests.compatibility.scene.effects.ledger import create_ledger, read_effects, running_worker
from tests.compatibility.scene.place import Place

SHARDS = {"kept": "main", "moved": "east", "placed": "east"}
"""The shard of each namespace."""
ID = "undo-registered"
"""The story of the scene of effects that each namespace has."""


def list_places(folder: Path, urls: Mapping[str, str], ledger: str) -> list[Place]:
    """Return the place of each namespace. `urls`: those of the shards, by name. `ledger`: a database's URL."""
    return [
        Place(folder=folder, url=urls[shard], application_database=ledger, namespace=namespace)
        for namespace, shard in SHARDS.items()
    ]


async def stage(places: list[Place]) -> None:
    """Park the executions, kill their workers, and note what the API returns."""
    await create_ledger(places[0])
    with _running_workers(places, "before"):
        for place in places:
            async with place.client() as client:
                await client.start(w.books.options(id=ID), ID, ["hotel", "flight"], True)
            place.see(ID, "parked")
            place.see_items(ID, "timers")
    for place in places:
        place.write_notes({"responses": read_responses(place, [], [place.path_of(ID, "timers")])})


async def finish(places: list[Place]) -> list[str]:
    """Send the messages, and run workers. Return a line for each thing that went wrong."""
    faults = []
    with _running_workers(places, "after"):
        for place in places:
            async with place.client() as client:
                await client.send(ID, "go")
                end = await read_end(client, ID)
            effects = (await read_effects(place))[ID]
            faults += list_faults(place, {ID: (end, ENDS[ID]), f"the effects of {ID}": (effects, EFFECTS[ID])})
    return faults


@contextmanager
def _running_workers(places: list[Place], side: str) -> Iterator[None]:
    with ExitStack() as stack:
        for place in places:
            stack.enter_context(running_worker(place, side))
        yield


if __name__ == "__main__":
    asyncio.run(stage(list_places(Path(sys.argv[1]), json.loads(sys.argv[2]), sys.argv[3])))
