"""Users' values at the routes for clients. The server has no codec, so it stores plain data and leaves coded data."""

from __future__ import annotations

from base64 import b64encode

from loom.client.values import CODED, Values
from loom.errors import TooLarge
from loom.kernel.model.large_values import REFERENCE
from loom.kernel.model.raw_json import RawJson, encode
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest


async def write_value(backend: Backend, request: ClientRequest, value: RawJson) -> RawJson:
    """Return what stands for the value in a call. A large one is stored first. Data that looks like a marker stays."""
    return await Values(backend.ask, request.namespace).write(value)


async def show_value(backend: Backend, request: ClientRequest, name: str, stored: RawJson) -> dict[str, object]:
    """Return the members of a response for a stored value: `name` with large values resolved, and perhaps `coded`.

    Only call this for a caller who may read the value. Raises Busy if there is no memory for it now.
    """
    if size := sum(int(found[2]) for found in REFERENCE.finditer(stored)):
        if size > backend.limits.value_bytes:
            raise TooLarge(f"the {name} refers to values of {size} bytes: read the event, and then each of its values")
        await request.http.take_room(size)
    codec = KeptCoded()
    try:
        value = await Values(backend.ask, request.namespace, codec).read(stored)
    except ValueError:  # a worker without the SDK has written data that only looks like a marker
        return {name: stored}
    return {name: value, "coded": True} if codec.was_needed else {name: value}


class KeptCoded:
    """A codec for reading, which turns coded bytes back into their marker."""

    was_needed = False

    def encode(self, data: bytes) -> bytes:
        raise AssertionError("the server codes nothing")

    def decode(self, data: bytes) -> bytes:
        self.was_needed = True
        return encode({CODED: b64encode(data).decode()}).encode()
