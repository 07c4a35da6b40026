"""Whether a repeated call has the same value as the first one (I3). Equal bytes are never parsed."""

from __future__ import annotations

from base64 import b64decode
from contextlib import suppress

from loom.ids import Namespace
from loom.kernel.model import coded_values
from loom.kernel.model.canonical_json import make_canonical
from loom.kernel.model.large_values import list_digests, read_reference
from loom.kernel.model.objects import Pointer, read_pointer
from loom.kernel.model.raw_json import RawJson
from loom.kernel.store.view import View


def is_same_value(
    view: View, namespace: Namespace, first: RawJson, again: RawJson, types: RawJson | None = None
) -> bool:
    """Return whether both are spellings of one JSON value, or coded with the same fingerprint. Either may be large."""
    if first == again:
        return True
    one, other = _resolve(view, namespace, first), _resolve(view, namespace, again)
    if isinstance(one, bytes) or isinstance(other, bytes):
        return isinstance(one, bytes) and isinstance(other, bytes) and _is_same_coded(one, other)
    has_same_references = list_digests([one]) == list_digests([other])  # one that is escaped is only data
    return has_same_references and make_canonical(one, types) == make_canonical(other, types)


def _resolve(view: View, namespace: Namespace, value: RawJson) -> RawJson | bytes:
    """Return the coded bytes or the JSON that the value stands for."""
    with suppress(ValueError):  # it only looks like a marker
        if marker := coded_values.MARKER.fullmatch(value):
            return b64decode(marker[1])
        if (reference := read_reference(value)) and (data := view.value_bytes(namespace, reference.digest)):
            if pointer := read_pointer(data):
                return _stand_in_for(pointer)
            is_coded = data.startswith(coded_values.LARGE)
            return data.removeprefix(coded_values.LARGE) if is_coded else RawJson(data.decode())
    return value


def _stand_in_for(pointer: Pointer) -> bytes:
    """A store can't read an object, so it compares one like a coded value, with the digest for its bytes."""
    digest = pointer.sha256.encode()
    return digest if pointer.fingerprint is None else coded_values.add_fingerprint(pointer.fingerprint, digest)


def _is_same_coded(one: bytes, other: bytes) -> bool:
    """The first may be from before its codec had a fingerprint."""
    (first, coded), (again, coded_again) = map(coded_values.split_fingerprint, (one, other))
    return coded == coded_again or (first is not None and first == again)
