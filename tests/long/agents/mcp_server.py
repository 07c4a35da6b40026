"""A real MCP server on loopback."""

import socket
import threading
from contextlib import contextmanager

import uvicorn
from mcp.server import MCPServer


@contextmanager
def serve_mcp(*functions):
    """Serve these tools in a thread, and yield the URL."""
    tools = MCPServer("remote", log_level="WARNING")
    for function in functions:
        tools.tool()(function)
    server = uvicorn.Server(uvicorn.Config(tools.streamable_http_app(), log_config=None, ws="none"))
    with socket.create_server(("127.0.0.1", 0)) as listener:
        thread = threading.Thread(target=server.run, args=([listener],), daemon=True)
        thread.start()
        try:
            yield f"http://127.0.0.1:{listener.getsockname()[1]}/mcp"
        finally:
            server.should_exit = True
            thread.join()
