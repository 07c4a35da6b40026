"""`loom key` creates, lists and removes API keys: `loom key create NAME --scope read,start:orders`."""

from __future__ import annotations

import os
import time
from argparse import ArgumentParser, ArgumentTypeError, Namespace
from collections.abc import Callable
from pathlib import Path

from loom.ids import Instant
from loom.kernel.store.validation import NAMESPACE
from loom.kernel.text.times import show_instant
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_nothing, duration
from loom_cli.frame.command import Act, Command, Run, Session
from loom_cli.frame.output import Output, TableBlock
from loom_servicekit.access.judge import Allowance, Caller
from loom_servicekit.access.keys import Key, change_keys, new_key, read_key_file


def _declare(parser: ArgumentParser) -> None:
    file = os.environ.get("LOOM_ACCESS_KEYS") or None
    parser.add_argument(
        "--file",
        type=Path,
        metavar="FILE",
        default=file,
        required=file is None,
        help="file with the keys (default: LOOM_ACCESS_KEYS)",
    )


def _declare_create(parser: ArgumentParser) -> None:
    parser.add_argument("name", metavar="NAME", help="name of the caller")
    parser.add_argument(
        "--scope",
        type=allowance,
        action="append",
        metavar="SCOPES[:NAMESPACE]",
        help="read, start, send, decide, work, operate, admin, serve; repeatable (default: read)",
    )
    parser.add_argument(
        "--expires", type=duration, metavar="DURATION", help="time until the key expires (default: never)"
    )
    parser.add_argument(
        "--rate", type=_positive, metavar="N", help="requests per second (default: the service's limit)"
    )
    parser.add_argument("--out", type=Path, metavar="FILE", help="write the key to this file; if it exists, do nothing")


def _declare_remove(parser: ArgumentParser) -> None:
    parser.add_argument("name", metavar="ID", help="ID of the key, from `loom key list`")


def allowance(text: str) -> Allowance:
    """Read an argument such as `read,start:orders`. Only new keys are checked so strictly: stored ones must load."""
    try:
        parsed = Allowance.parse(text)
    except ValueError as error:
        raise ArgumentTypeError(str(error)) from None
    if "," in parsed.namespaces or " " in parsed.namespaces.strip():
        example = "--scope read:orders --scope read:billing"
        raise ArgumentTypeError(f"{text!r} names several namespaces; repeat the option, as in {example}")
    if rule := NAMESPACE.why_not(parsed.namespaces.replace("*", "x")):
        raise ArgumentTypeError(f"no namespace can be called {parsed.namespaces!r}: a name {rule}")
    return parsed


def _positive(text: str) -> int:
    if not text.isdecimal() or int(text) < 1:
        raise ArgumentTypeError(f"{text!r} is not a whole number of 1 or more")
    return int(text)


def _with_file(work: Callable[[Namespace, Output], Exit]) -> Run:
    """Return a function that calls `work`, and reports a file that can't be read or written."""

    async def run(args: Namespace, session: Session) -> Exit:
        try:
            return work(args, session.output)
        except (OSError, ValueError) as error:
            session.output.say(f"loom: keys: {args.file}: {error}")
            return Exit.FAILED

    return run


def _create(args: Namespace, output: Output) -> Exit:
    if args.out is not None and args.out.exists():
        output.say(f"loom: {args.out} exists, so no key was created; delete the file first to create another")
        return Exit.COMPLETED
    caller = Caller(args.name, tuple(args.scope or [Allowance.parse("read")]), args.rate)
    text, key = new_key(caller, None if args.expires is None else int(time.time()) + args.expires // 1000)
    with change_keys(args.file) as keys:
        keys[key.id] = key
        if args.out is not None:
            args.out.touch(0o600)
            args.out.write_text(text, "utf-8")  # KEDA before 2.18 would put a newline into its header
    if args.out is not None:
        output.value({"id": key.id, "file": str(args.out)}, str(args.out))
        return Exit.COMPLETED
    output.value({"id": key.id, "key": text}, text)
    output.hint(output.commands.format_setting("LOOM_API_KEY", "..."), "copy the key now, it is not shown again")
    return Exit.COMPLETED


def _list(args: Namespace, output: Output) -> Exit:
    keys = read_key_file(args.file).values()
    rows = tuple((key.id, key.caller.name, _scopes_of(key), _expiry_of(key)) for key in keys)
    document = {"items": [{"id": id, "name": name, "scopes": s, "expires": e} for id, name, s, e in rows]}
    output.result(document, TableBlock(("id", "name", "scopes", "expires"), rows))
    return Exit.COMPLETED


def _scopes_of(key: Key) -> str:
    return " ".join(map(str, key.caller.allowances))


def _expiry_of(key: Key) -> str:
    return "never" if key.expires_at is None else show_instant(Instant(key.expires_at * 1000))


def _remove(args: Namespace, output: Output) -> Exit:
    with change_keys(args.file) as keys:
        removed = keys.pop(args.name, None)
    if removed is None:
        listing = output.commands.format_local("key", "list", file=str(args.file))
        fix = f"pass an ID that `{listing}` shows, not a name or the key itself"
        output.say(f"loom: {args.file} has no key with this ID, so nothing was removed: {fix}")  # it may be a key
        return Exit.NOT_FOUND
    output.value({"removed": args.name}, f"removed key {args.name}")
    return Exit.COMPLETED


_CREATE = """
The command prints the key once, and adds a line with its hash to the file. For several namespaces, repeat the option:

    loom key create shop --scope read,start:orders --scope read:billing
"""
_OF_CREATE = ("--scope", "--expires", "--rate", "--out")
ACTS = (
    Act("create", "create a key", _declare_create, _with_file(_create), details=_CREATE),
    Act("list", "list the IDs, names and scopes of the keys", declare_nothing, _with_file(_list), ignores=_OF_CREATE),
    Act("remove", "remove a key", _declare_remove, _with_file(_remove), ignores=_OF_CREATE),
)
COMMAND = Command("key", _declare, acts=ACTS)
