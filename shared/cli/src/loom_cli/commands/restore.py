"""`loom restore` makes a restored database safe to use."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace

from loom.errors import StoreUnavailable
from loom_cli.commands.migrate import declare_owner_url
from loom_cli.commands.shard.command import event_store_url, read_database_urls
from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_nothing
from loom_cli.frame.command import Act, Command, Session


def _declare_finish(parser: ArgumentParser) -> None:
    parser.add_argument("--reason", required=True, metavar="TEXT", help="reason to record in the database; required")
    declare_owner_url(parser)
    parser.add_argument(
        "--shard-url",
        action="append",
        type=event_store_url,
        metavar="URL",
        help="event store of a shard that was made after the backup; can be repeated",
    )


async def _finish(args: Namespace, session: Session) -> Exit:
    from loom_cli.commands.doctor.checks.shards import check_shards
    from loom_event_store.postgres.epochs import finish_restore

    databases = read_database_urls(None, "LOOM_SHARD_DB_URLS")
    epoch = await finish_restore(args.database, args.reason)
    session.output.value({"epoch": epoch}, f"epoch is now {epoch}: workers from before the restore can no longer write")
    session.output.say(
        "steps that ran after the backup will run again, also those with `once`: "
        "check their effects before you start any worker"
    )
    try:
        findings = await check_shards(args.database, args.shard_url or (), databases)
    except StoreUnavailable as error:  # the backup of an older release has no map
        session.output.warn(f"other shards, if there are any, weren't asked: {error}")
        return Exit.FAILED if args.shard_url or databases else Exit.COMPLETED
    for finding in findings:
        if finding.fix:
            session.output.warn(f"{finding.found}: {finding.fix}")
    return Exit.FAILED if any(finding.verdict == "wrong" for finding in findings) else Exit.COMPLETED


_FINISH = """
Run the command after you restore a dump, a copy or a point in time, before you start the services. You don't need the
command after promoting a standby. Other workers can then take over executions without waiting. The command records the
reason and who ran it in `event_store.restores`.

The command also asks the other shards. If a shard claims a namespace of this database, or can't be asked, the exit code
is 1: don't start the services. The command reads the databases in LOOM_SHARD_DB_URLS directly, so their services may be
stopped. Only the database in `--database` gets a new epoch.
"""
ACTS = (Act("finish", "lock out workers from before the restore", _declare_finish, _finish, details=_FINISH),)
COMMAND = Command("restore", declare_nothing, acts=ACTS)
