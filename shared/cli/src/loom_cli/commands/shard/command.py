"""`loom shard` lists the shards, places namespaces on them, and splits them. It connects to their databases."""

from __future__ import annotations

import os
import re
from argparse import ArgumentParser, ArgumentTypeError, Namespace

from loom.errors import Invalid
from loom.kernel.store.validation import NAMESPACE
from loom.variables import Variables, check_url, drop_login
from loom_cli.commands.migrate import declare_database
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_nothing, duration
from loom_cli.frame.command import Act, Command, Session
from loom_cli.frame.output import TableBlock
from loom_servicekit.database import urls


def event_store_url(text: str) -> str:
    """Read the URL of a shard's event store."""
    try:
        return check_url(text).rstrip("/")
    except ValueError as error:
        raise ArgumentTypeError(str(error)) from None


def _shard_name(text: str) -> str:
    if not re.fullmatch(r"[a-z][a-z0-9-]{0,39}", text):
        raise ArgumentTypeError("a shard's name has up to 40 lowercase letters, digits and -, and begins with a letter")
    return text


def _namespace(text: str) -> str:
    if not re.fullmatch(str(NAMESPACE.pattern), text):
        raise ArgumentTypeError(f"{text!r} isn't a valid namespace: name each one in full")
    return text


def _read_databases(args: Namespace) -> list[str]:
    if given := read_database_urls(args.database, "LOOM_SHARD_DB_URLS", "LOOM_DB_OWNER_URL"):
        return given
    raise Invalid("no database is named: pass --database once for each shard")


def read_database_urls(given: list[str] | None, *names: str) -> list[str]:
    """Return the `given` URLs, or else those in the first of these variables that is set. Raises Invalid."""
    variables = Variables(os.environ)
    given = given or next(filter(None, map(variables.read, names)), "").split()
    if variables.faults:
        raise Invalid(variables.faults[0])
    try:
        return [urls.check_url(url) for url in given]
    except urls.InvalidUrl as error:
        raise Invalid(str(error)) from None


def _declare(parser: ArgumentParser) -> None:
    parser.add_argument(
        "--database",
        action="append",
        metavar="URL",
        help="URL of a database's owner, once for each shard "
        "(default: those in LOOM_SHARD_DB_URLS, with spaces between them, or LOOM_DB_OWNER_URL)",
    )


def _declare_namespaces(parser: ArgumentParser, help: str) -> None:
    parser.add_argument("namespaces", nargs="*", default=[], type=_namespace, metavar="NAMESPACE", help=help)


def _check_namespaces(args: Namespace) -> None:
    if not args.namespaces:
        raise Invalid(f"`loom shard {args.act}` needs a namespace: write `loom shard {args.act} NAMESPACE...`")


def _declare_url(parser: ArgumentParser) -> None:
    help = "URL at which the other shards reach this shard's event store; required"
    parser.add_argument("--url", dest="shard_url", required=True, type=event_store_url, metavar="URL", help=help)


async def _list(args: Namespace, session: Session) -> Exit:
    from loom_event_store.postgres.shard_databases import open_database
    from loom_servicekit.settings import MAIN

    maps, splits = [], dict[str, str]()
    for url in _read_databases(args):
        async with open_database(url, locks=False) as database:
            maps.append(database.placements)
            splits |= {split.shard: split.stage for split in database.unfinished}
    authorities = {name: each for each in maps for name in each.urls} | {each.own: each for each in maps}
    shards = [
        (name, each.urls.get(name), [namespace for namespace, shard in each.shards.items() if shard == name])
        for name, each in sorted(authorities.items())
    ]
    rows = tuple(
        (name, drop_login(url or "-"), "all others" if name == MAIN else " ".join(own)) for name, url, own in shards
    )
    items = [{"name": name, "url": url, "namespaces": own} for name, url, own in shards]
    session.output.result({"items": items, "splits": splits}, TableBlock(("shard", "url", "namespaces"), rows))
    for shard in splits:
        session.output.warn(f"the split to {shard} isn't finished: repeat its command")
    placed = sorted({namespace for each in maps for namespace in each.shards})
    twice = []
    for name in placed:
        claimants = {each.own for each in maps if each.is_here(name)}
        if len(claimants) > 1:
            twice.append(name)
    if twice:
        session.output.warn(f"two shards claim {', '.join(twice)}: run `loom shard place` with --settle")
    return Exit.FAILED if twice else Exit.COMPLETED


def _declare_place(parser: ArgumentParser) -> None:
    add = parser.add_argument
    _declare_namespaces(parser, "namespaces that have no data yet")
    add("--to", required=True, type=_shard_name, metavar="SHARD", help="existing shard; required")
    add("--settle", action="store_true", help="if another shard claims the namespace, too, remove that shard's claim")


async def _place(args: Namespace, session: Session) -> Exit:
    from loom_cli.commands.shard.splitting import show_owner
    from loom_event_store.postgres.placing import place_namespace
    from loom_event_store.postgres.shard_databases import open_shards

    _check_namespaces(args)
    async with open_shards(_read_databases(args), settles=args.settle) as shards:
        for namespace in args.namespaces:
            await place_namespace(shards, namespace, args.to, settles=args.settle)
    show_owner(session.output, args.to, args.namespaces)
    if args.settle:
        session.output.say("the other shard keeps its old rows, also erased ones, until you run `loom shard clean`")
    return Exit.COMPLETED


def _declare_clean(parser: ArgumentParser) -> None:
    parser.add_argument("-y", "--yes", action="store_true", help="delete; without this, only count the executions")


async def _clean(args: Namespace, session: Session) -> Exit:
    from loom_cli.commands.shard.cleaning import clean_shards

    await clean_shards(_read_databases(args), session.output, deletes=args.yes)
    return Exit.COMPLETED


def _declare_set_url(parser: ArgumentParser) -> None:
    parser.add_argument("--shard", required=True, type=_shard_name, metavar="SHARD", help="name of the shard; required")
    _declare_url(parser)


async def _set_url(args: Namespace, session: Session) -> Exit:
    from loom_event_store.postgres.placing import set_url
    from loom_event_store.postgres.shard_databases import open_shards

    async with open_shards(_read_databases(args)) as shards:
        await set_url(shards, args.shard, args.shard_url)
    text = f"the shard {args.shard} is at {drop_login(args.shard_url)}"
    session.output.value({"name": args.shard, "url": args.shard_url}, text)
    return Exit.COMPLETED


def _declare_split(parser: ArgumentParser) -> None:
    add = parser.add_argument
    _declare_namespaces(parser, "namespaces to move, all from one shard")
    add("--to", required=True, type=_shard_name, metavar="SHARD", help="name of the new shard; required")
    _declare_url(parser)
    add("--main-url", type=event_store_url, metavar="URL", help="URL of the event store of main, for the first split")
    declare_database(parser, "LOOM_STANDBY_URL", "URL of the owner on the standby", required=True, flag="--standby")
    add("-y", "--yes", action="store_true", help="split; without this, only print the plan")
    add("--wait", type=duration, default=600_000, metavar="DURATION", help="time to wait for a server (default: 10m)")
    add("--no-check", action="store_true", help="don't ask the two event stores, if you can't reach them from here")
    add("--abort", action="store_true", help="take the namespaces back, after you have destroyed the standby")
    add("--accept-loss", action="store_true", help="with --abort, give up all writes that the new shard has accepted")


async def _split(args: Namespace, session: Session) -> Exit:
    from loom_cli.commands.shard.splitting import SplitCommand

    _check_namespaces(args)
    if args.accept_loss and not args.abort:
        raise Invalid("--accept-loss only applies to --abort: add that, or remove it")
    command = SplitCommand(args, _read_databases(args), session.output)
    await (command.abort() if args.abort else command.split())
    return Exit.COMPLETED


_LIST = "One database is enough. With several, the exit code is 1 if two shards claim the same namespace."
_PLACE = """
Place a namespace before its first worker starts. To move a namespace that has data, use `loom shard split`.

    loom shard place orders-7 --to east
"""
_SPLIT = """
First start a physical standby of the namespaces' shard, and the services on the standby with `LOOM_SHARD` set to the
new name.

    loom shard split orders --to east --url http://loom-east:7300 --main-url http://loom:7300 --standby postgresql://east/loom

The command first checks both event stores, with the key in `LOOM_API_KEY`. The command promotes the standby if the
database role may do so. Otherwise the command asks you to promote the standby, and waits. Calls for the namespaces wait
until then. After any crash, repeat the same command.
"""
_CLEAN = """
After `place --settle`, the shard that gave a namespace up still has the namespace's rows, which no erasure reaches. The
command deletes the rows for good, including all that this shard has written since its restore. A split cleans up by
itself.
"""
ACTS = (
    Act("list", "list the shards and their namespaces", declare_nothing, _list, details=_LIST),
    Act("place", "put new namespaces on an existing shard", _declare_place, _place, details=_PLACE),
    Act("split", "move namespaces to a new shard", _declare_split, _split, details=_SPLIT),
    Act("clean", "delete the old rows that a settled claim has left", _declare_clean, _clean, details=_CLEAN),
    Act("set-url", "change the URL of a shard's event store", _declare_set_url, _set_url),
)
COMMAND = Command("shard", _declare, acts=ACTS)
