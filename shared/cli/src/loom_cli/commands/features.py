"""`loom features` lists the running services and the feature gates, and switches a gate."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace

from loom.kernel import calls as c
from loom.kernel.model.gates import FEATURES, NODE_LIVE_MS
from loom.kernel.model.heads import Node
from loom.kernel.text.times import show_instant
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_server
from loom_cli.frame.command import Command, Session
from loom_cli.frame.output import Output, TableBlock


def _declare(parser: ArgumentParser) -> None:
    parser.add_argument("act", metavar="ACT", nargs="?", choices=("on", "off"), help="on or off; leave it out to list")
    parser.add_argument("name", metavar="NAME", nargs="?", help="feature gate to turn on or off")
    declare_server(parser)


async def _features(args: Namespace, session: Session) -> Exit:
    if (args.act is None) is not (args.name is None):
        command = session.output.commands.format("features", args.act or "on", "NAME")
        session.output.note(f"loom: name the feature gate: {command}")
        return Exit.USAGE
    async with session.connect(args.url) as server:
        if args.act is not None:
            call = c.SwitchFeature(name=args.name, on=args.act == "on")
            switched = await server.store.ask(call)
            session.output.value(switched, f"{args.name} is {args.act}")
            return Exit.COMPLETED
        _show_fleet(await server.store.ask(c.ReadStore()), session.output)
    return Exit.COMPLETED


def _show_fleet(info: c.StoreInfo, output: Output) -> None:
    """Print the feature gates, then the processes. Silent ones don't stop a gate from being turned on."""
    known = sorted({*FEATURES, *info.features, *(name for node in info.fleet for name in node.features)})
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
    supported = ", ".join(node.features) or "none"
    silent = "" if node.seen_at > now - NODE_LIVE_MS else "silent"
    return node.instance, node.role, node.version, supported, show_instant(node.seen_at), silent


COMMAND = Command("features", "list running services and feature gates, or turn a gate on or off", _declare, _features)
