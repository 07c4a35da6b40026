"""An MCP server on standard input and output, whose state lasts as long as its connection."""

import itertools
import os
from pathlib import Path

from mcp.server import MCPServer

server, numbers = MCPServer("counter"), itertools.count(1)


@server.tool()
def count() -> str:
    """Return the next number."""
    return str(next(numbers))


@server.tool()
def die_once(marker: str) -> str:
    """Exit unless the file exists, and otherwise return the id of this process."""
    if not Path(marker).exists():
        Path(marker).touch()
        os._exit(1)
    return str(os.getpid())


if __name__ == "__main__":
    server.run()
