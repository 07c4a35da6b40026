"""`loom features` lists the running services and the feature gates, and switches a gate."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace

from loom.errors import LoomError
from loom.kernel import calls as c
from loom.kernel.model.clock_jumps import is_recent
from loom.kernel.model.gates import FEATURES, NODE_LIVE_MS, SETTLED, why_outdated
from loom.kernel.model.heads import Node
from loom.kernel.text.times import show_instant
from loom.stores.event_store import EventStore
from loom_cli.frame.arguments import declare_server
from loom_cli.frame.command import Act, Command, with_store
from loom_cli.frame.output import Output, TableBlock

WORKERS_MAX = 1_000  # of each namespace
POLLED_MS = 60_000  # an idle worker that hasn't polled for so long has stopped


def _declare_gate(parser: ArgumentParser) -> None:
    parser.add_argument("name", metavar="NAME", help="name of the feature gate")


async def _switch(store: EventStore, args: Namespace, output: Output) -> None:
    switched = await store.ask(c.SwitchFeature(name=args.name, on=args.act == "on"))
    output.value(switched, f"{args.name} is {args.act}")
    if args.act == "on":
        try:
            await _warn_of_workers(store, switched.features, output)
        except LoomError as error:
            output.warn(f"older workers, which may get no new executions now, couldn't be listed: {error.detail}")


async def _warn_of_workers(store: EventStore, features: tuple[str, ...], output: Output) -> None:
    for namespace in (await store.ask(c.ListNamespaces())).items:
        workers = await store.ask(c.ListWorkers(namespace=namespace, limit=WORKERS_MAX))
        for worker in workers.items:
            is_alive = worker.running or workers.now - worker.polled_at < POLLED_MS
            reason = why_outdated(f"{worker.owner} of {namespace}/{worker.queue}", worker.replay, features)
            if is_alive and reason:
                output.warn(reason)


async def _list(store: EventStore, args: Namespace, output: Output) -> None:
    """Print the feature gates, then the processes. Silent ones don't stop a gate from being turned on."""
    info = await store.ask(c.ReadStore())
    known = sorted({*FEATURES, *info.features, *(name for node in info.fleet for name in node.features)} - set(SETTLED))
    features = tuple((name, "on" if name in info.features else "off") for name in known)
    now = max((node.seen_at for node in info.fleet), default=0)
    nodes = tuple(_row(node, now) for node in info.fleet)
    document = {"features": dict(features), "fleet": info.fleet}
    output.result(
        document,
        TableBlock(("feature gate", "is"), features),
        TableBlock(("instance", "role", "version", "supports", "last seen", ""), nodes, "Services"),
    )


def _row(node: Node, now: int) -> tuple[str, ...]:
    supported = ", ".join(name for name in node.features if name not in SETTLED) or "none"
    silent = "" if is_recent(node.seen_at, NODE_LIVE_MS, now) else "silent"
    return node.instance, node.role, node.version, supported, show_instant(node.seen_at), silent


DETAILS = """
Without an act, the command lists the services and gates. A feature gate keeps what is new in a release off while the
previous release still runs. All gates are on in a new database. After an upgrade, Loom turns them on once it hasn't
seen an older process for five minutes. If you embed Loom, pass the URL of your Postgres database as --url.
"""
_ON = "This fails with `fleet-behind` if a service that was active in the last 30 seconds doesn't support the feature."
_OFF = "Do this before you roll back to the previous release. The gate then stays off until you turn it on yourself."
ACTS = (
    Act("on", "turn a feature gate on", _declare_gate, with_store(_switch), details=_ON),
    Act("off", "turn a feature gate off", _declare_gate, with_store(_switch), details=_OFF),
)
COMMAND = Command(
    "features",
    declare_server,
    with_store(_list),
    details=DETAILS,
    acts=ACTS,
)
