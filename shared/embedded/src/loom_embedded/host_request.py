"""A request of the application's ASGI server, while the services respond to it on their own thread."""

from __future__ import annotations

import asyncio
import signal

from starlette.types import Message, Receive, Send

LOOK_S = 0.5


class HostRequest:
    """Make it on the server's event loop. Its `receive` and `send` are for another one.

    When the server stops, the client seems to hang up. uvicorn waits for all responses before it lets Loom close, so
    one open page of the console would otherwise keep it until it is killed.
    """

    def __init__(self, receive: Receive, send: Send) -> None:
        self._receive = receive
        self._send = send
        self._loop = asyncio.get_running_loop()
        self._has_body = self._is_sending = False

    async def receive(self) -> Message:
        return await asyncio.wrap_future(asyncio.run_coroutine_threadsafe(self._receive_here(), self._loop))

    async def send(self, message: Message) -> None:
        await asyncio.wrap_future(asyncio.run_coroutine_threadsafe(self._send_here(message), self._loop))

    async def finish(self) -> None:
        """End a stream that was cut off, on the server's loop. A browser then connects to another process."""
        if self._is_sending and is_server_stopping():
            await self._send({"type": "http.response.body"})

    async def _receive_here(self) -> Message:
        receiving = asyncio.ensure_future(self._receive())
        try:
            while not (await asyncio.wait([receiving], timeout=LOOK_S))[0]:
                if self._has_body and is_server_stopping():
                    return {"type": "http.disconnect"}
        finally:
            receiving.cancel()
        self._has_body = not receiving.result().get("more_body")
        return receiving.result()

    async def _send_here(self, message: Message) -> None:
        self._is_sending = message["type"] == "http.response.start" or message.get("more_body", False)
        await self._send(message)


def is_server_stopping() -> bool:
    """Return whether uvicorn has got a signal to stop. ASGI has no event for this, but the handler is its method."""
    return getattr(getattr(signal.getsignal(signal.SIGTERM), "__self__", None), "should_exit", False) is True
