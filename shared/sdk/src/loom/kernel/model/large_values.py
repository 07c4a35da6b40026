"""References to large values. The store keeps such a value once, however many logs and inboxes refer to it."""

from __future__ import annotations

import re
from collections.abc import Iterable

from loom.ids import lenient_dataclass
from loom.kernel.model.raw_json import RawJson, encode

MEMBER = "loom.value"
_OPENING = f'{{"{MEMBER}":"'
REFERENCE = re.compile(rf'\{{"{re.escape(MEMBER)}":"([0-9a-f]{{64}})","bytes":([0-9]+)\}}')


@lenient_dataclass
class Reference:
    """A value that is stored under its digest, which is the SHA-256 of its bytes in hexadecimal.

    If those are a pointer, `size` is that of its object.
    """

    digest: str
    size: int

    @property
    def payload(self) -> RawJson:
        """The JSON that stands for the value in payloads, inputs and results."""
        return encode({MEMBER: self.digest, "bytes": self.size})


def read_reference(payload: RawJson) -> Reference | None:
    """Return the reference if the whole payload is one, else None."""
    found = REFERENCE.fullmatch(payload)
    return None if found is None else Reference(digest=found[1], size=int(found[2]))


def has_references(payload: RawJson, types: RawJson | None = None) -> bool:
    """Return whether the payload or its types may contain references. Takes linear time and doesn't parse them."""
    return _OPENING in payload or (types is not None and _OPENING in types)


def list_digests(payloads: Iterable[RawJson | None]) -> tuple[str, ...]:
    """Return the digests of all references in these payloads, sorted, each once."""
    found = (REFERENCE.finditer(payload) for payload in payloads if payload and has_references(payload))
    return tuple(sorted({reference[1] for references in found for reference in references}))


def measure_largest(payload: RawJson, types: RawJson | None = None) -> int:
    """Return the size of the largest value to which the payload or its types refer, 0 if there is none."""
    sizes = (found[2] for text in (payload, types) if text for found in REFERENCE.finditer(text))
    return max((int(size[:19]) for size in sizes), default=0)
