"""`python -m tools.sample FILE`: serve the console with the sample in this file, which is written if it is missing."""

from __future__ import annotations

import asyncio
from argparse import ArgumentParser
from pathlib import Path

from tests.fixtures.console_server import serve_console
from tools.sample.day import write_sample
from tools.sample.stage import open_sample


async def serve(path: Path) -> None:
    """Serve the console on a free port until the process is interrupted."""
    async with open_sample(path) as store, serve_console(store) as console:
        print(f"{console.url}/console", flush=True)
        await console.task


if __name__ == "__main__":
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("file", type=Path)
    parser.add_argument("--orders", type=int, default=200, help="ordinary orders in a new file (default: 200)")
    args = parser.parse_args()
    if not args.file.exists():
        write_sample(args.file, args.orders)
    asyncio.run(serve(args.file))
