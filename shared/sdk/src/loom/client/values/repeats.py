"""What a store needs to recognise a repeated value that went through a codec with a random nonce."""

from __future__ import annotations

import hashlib
import inspect
import logging
from collections.abc import Callable
from functools import partial

from loom.kernel.model.canonical_json import make_canonical
from loom.kernel.model.raw_json import RawJson

logger = logging.getLogger("loom.client.values")

_checked: set[type] = set()  # classes of codecs


def make_fingerprint(codec: object, subject: str | None, value: RawJson, types: RawJson | None) -> bytes | None:
    """Return the codec's fingerprint of the value, the same for all its spellings. None if the codec offers none."""
    if (method := _locate_method(codec, subject)) is None:
        return None
    return hash_canonical(value, types, method)


def hash_canonical(value: RawJson, types: RawJson | None, convert: Callable[[bytes], bytes] = bytes) -> bytes:
    """Return a SHA-256 that is the same for all spellings of the value. `convert` gets its bytes first."""
    return hashlib.sha256(convert(make_canonical(value, types).encode("utf-8", "surrogatepass"))).digest()


def warn_if_random(codec: object, coded: bytes, encode_again: Callable[[], bytes]) -> None:
    """Encode the first value of each class of codecs twice, and log a warning if no repeat could be recognised."""
    if type(codec) in _checked:
        return
    _checked.add(type(codec))
    if _locate_method(codec, None) is None and encode_again() != coded:
        logger.warning(
            "the codec %s returns other bytes for the same value, so a start or message that you repeat with its key "
            "or id raises KeyReused: add a method `fingerprint(data)` that returns an HMAC",
            type(codec).__name__,
        )


def _locate_method(codec: object, subject: str | None) -> Callable[[bytes], bytes] | None:
    """Ignore a `fingerprint` that takes no data, such as that of a key."""
    keyed = getattr(codec, "fingerprint_for", None)
    method = getattr(codec, "fingerprint", None) if keyed is None else partial(keyed, subject)
    if not callable(method):
        return None
    try:
        inspect.signature(method).bind(b"")
    except TypeError:
        return None
    except ValueError:  # it has no signature
        pass
    found: Callable[[bytes], bytes] = method
    return found
