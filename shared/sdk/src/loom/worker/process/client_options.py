"""The options that a worker shares with the client that it is given."""

from __future__ import annotations

from collections.abc import Iterable

from loom.buckets.opening import Location, open_large_values
from loom.buckets.port import Bucket
from loom.client.destinations import LoopDestination
from loom.client.environment import UNCHOSEN, check_default_namespace, load_codec
from loom.client.executions import Client
from loom.client.values import Codec
from loom.ids import Namespace
from loom.stores.event_store import EventStore


def choose_namespaces(store: object, option: str | Iterable[str]) -> tuple[Namespace, ...]:
    """Return the worker's namespaces. Raises ValueError if there are none, or if a client names another one."""
    names = [option] if isinstance(option, str) else list(dict.fromkeys(option))
    if not names or not all(names):
        raise ValueError(f"the worker's namespaces are {names}: name at least one, and leave no name empty")
    return tuple(_choose_namespace(store, name) for name in names)


def _choose_namespace(store: object, option: str) -> Namespace:
    if isinstance(store, str) and option is UNCHOSEN:
        check_default_namespace(store)
    if not isinstance(store, Client) or store.namespace == "default":
        return Namespace("default" if option is UNCHOSEN else option)
    if option is not UNCHOSEN and option != store.namespace:
        raise ValueError(
            f"the worker's namespace is {option!r}, but its client's is {store.namespace!r}: "
            f"remove the worker's option, or pass the server's URL instead of the client"
        )
    return store.namespace


def choose_codec(store: object, option: Codec | None) -> Codec | None:
    """Return the worker's codec. Raises ValueError if the option and a client have codecs of different classes."""
    of_client = store.codec if isinstance(store, Client) else None
    if option is not None and of_client is not None and type(option) is not type(of_client):
        raise ValueError(
            f"the worker's codec is a {type(option).__name__}, but its client's is a {type(of_client).__name__}: "
            f"remove the worker's option, or pass the server's URL instead of the client"
        )
    if option is not None:
        return option
    return load_codec() if of_client is None else of_client


def choose_bucket(store: object, option: Location | None) -> Bucket | None:
    """Return the worker's bucket for large values: that of the option, of its client, or of LOOM_LARGE_VALUES."""
    return store.large_values if option is None and isinstance(store, Client) else open_large_values(option)


def make_destinations(
    store: EventStore, namespaces: Iterable[Namespace], codec: Codec | None, bucket: Bucket | None
) -> dict[Namespace, LoopDestination]:
    """Return where the steps of each namespace send their `enqueue`. Call this on the worker's loop."""
    clients = (Client(store, namespace=each, codec=codec, large_values=bucket or "") for each in namespaces)
    return {client.namespace: LoopDestination(client) for client in clients}
