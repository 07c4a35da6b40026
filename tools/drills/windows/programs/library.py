"""A program with an embedded Loom on the folder or URL of its argument. It prints the size of a large value."""

import asyncio
import sys

import loom


@loom.step
async def grow(size: int) -> str:
    """Return a text that is too large for the event log."""
    return "x" * size


@loom.workflow(strict=True)
async def measure(ctx: loom.Context) -> int:
    """Wait for a timer, and for a large value."""
    await ctx.sleep(0.2)
    return len(await grow(17_000_000))


async def main() -> None:
    """Run one execution, whose id would be no name for a file on Windows."""
    async with loom.embedded(sys.argv[1], [measure]) as client:
        execution = await client.start(measure.options(id="a:b"))
        print(await execution.result())


if __name__ == "__main__":
    asyncio.run(main())
