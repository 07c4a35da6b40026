"""The conversion of values for a command, with the bucket that LOOM_LARGE_VALUES names."""

from __future__ import annotations

from loom.buckets.opening import open_large_values
from loom.buckets.port import Bucket
from loom.client.values import Codec
from loom.client.values.storage import Values
from loom.errors import Invalid
from loom.ids import Namespace
from loom.stores.event_store import EventStore


def open_values(store: EventStore, namespace: Namespace, codec: Codec | None, subject: str | None = None) -> Values:
    """Return the conversion of a namespace's values. Raises Invalid for an invalid setting."""
    return Values(store.ask, namespace, codec, subject, bucket=read_bucket())


def read_bucket() -> Bucket | None:
    """Return the bucket for large values, if one is set. Raises Invalid."""
    try:
        return open_large_values()
    except ValueError as error:
        raise Invalid(str(error)) from None
