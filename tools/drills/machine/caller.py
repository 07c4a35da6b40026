"""An application with the library. After a line of input, it starts many orders at once, and prints their ids."""

import asyncio
import sys

import loom

CALLS = 200


async def main(url: str) -> None:
    """Leave out the ids of the orders with a call that has failed."""
    async with loom.embedded(url) as client:
        print("ready", flush=True)
        await asyncio.to_thread(input)
        ids = [f"order-of-caller-{number}" for number in range(CALLS)]
        ends = await asyncio.gather(*(_order(client, id) for id in ids), return_exceptions=True)
        print(*(id for id, end in zip(ids, ends, strict=True) if not isinstance(end, Exception)), flush=True)


async def _order(client: loom.Client, id: str) -> None:
    await client.start(loom.workflow_ref("order@0").options(id=id), id, 0)
    await client.why(id)  # starts share one statement, but each of these reads wants a connection


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1]))
