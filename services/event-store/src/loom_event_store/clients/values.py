"""Users' values at the routes for clients. The server has no codec, so it stores plain data and leaves coded data."""

from __future__ import annotations

from base64 import b64encode

from loom.client.values.storage import CODED, Values
from loom.errors import TooLarge, UnsupportedValue
from loom.kernel.model.large_values import REFERENCE, Reference, read_reference
from loom.kernel.model.objects import ObjectName
from loom.kernel.model.raw_json import RawJson, encode
from loom_event_store.clients.backend import Backend
from loom_event_store.clients.client_request import ClientRequest

OBJECT = {
    "type": "string",
    "description": "If the value is too large for the store: its path in the bucket of large values. The value is "
    'then only a reference, `{"loom.value": DIGEST, "bytes": SIZE}`.',
}
"""The schema of the member `object`."""


async def write_value(backend: Backend, request: ClientRequest, value: RawJson) -> RawJson:
    """Return what stands for the value in a call. A large one is stored first. Data that looks like a marker stays."""
    return await Values(backend.ask, request.namespace).write(value)


async def show_value(backend: Backend, request: ClientRequest, name: str, stored: RawJson) -> dict[str, object]:
    """Return the members of a response for a stored value: `name` with large values resolved, and perhaps `coded`.

    The server has no bucket, so a value that is too large for the store stays a reference, and `object` has its path.

    Only call this for a caller who may read the value. Raises Busy if there is no memory for it now.
    """
    reference = read_reference(stored)
    if reference is not None and reference.size > backend.limits.value_bytes:
        return _show_object(request, name, reference)
    if size := sum(int(found[2]) for found in REFERENCE.finditer(stored)):
        if size > backend.limits.value_bytes:
            raise TooLarge(f"the {name} refers to values of {size} bytes: read the event, and then each of its values")
        await request.http.take_room(size)
    codec = KeptCoded()
    try:
        value = await Values(backend.ask, request.namespace, codec).read(stored)
    except UnsupportedValue:  # the store's limit has been raised since
        return {name: stored} if reference is None else _show_object(request, name, reference)
    except ValueError:  # a worker without the SDK has written data that only looks like a marker
        return {name: stored}
    return {name: value, "coded": True} if codec.was_needed else {name: value}


def _show_object(request: ClientRequest, name: str, reference: Reference) -> dict[str, object]:
    return {name: reference.payload, "object": ObjectName(namespace=request.namespace, digest=reference.digest).path}


class KeptCoded:
    """A codec for reading, which turns coded bytes back into their marker."""

    was_needed = False

    def encode(self, data: bytes) -> bytes:
        raise AssertionError("the server codes nothing")

    def decode(self, data: bytes) -> bytes:
        self.was_needed = True
        return encode({CODED: b64encode(data).decode()}).encode()
