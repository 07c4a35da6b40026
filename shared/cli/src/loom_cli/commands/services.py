"""`loom event-store`, `loom supervisor`, `loom timers` and `loom retention` each run one service."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING, TypeVar

from loom_cli.exits import Exit
from loom_cli.frame.arguments import declare_nothing
from loom_cli.frame.command import Command, Session

if TYPE_CHECKING:
    from loom_servicekit.process.settings import ServiceSettings

"""Where each service listens unless LOOM_PORT names another port."""


Settings = TypeVar("Settings", bound="ServiceSettings")


async def _event_store(args: Namespace, session: Session) -> Exit:
    from loom_event_store.__main__ import serve
    from loom_event_store.settings import EventStoreSettings

    return await _serve(session, EventStoreSettings, serve)


async def _supervisor(args: Namespace, session: Session) -> Exit:
    from loom_supervisor.__main__ import serve
    from loom_supervisor.settings import SupervisorSettings

    return await _serve(session, SupervisorSettings, serve)


async def _timers(args: Namespace, session: Session) -> Exit:
    from loom_timers.__main__ import serve
    from loom_timers.settings import TimersSettings

    return await _serve(session, TimersSettings, serve)


async def _retention(args: Namespace, session: Session) -> Exit:
    from loom_retention.__main__ import serve
    from loom_retention.settings import RetentionSettings

    return await _serve(session, RetentionSettings, serve)


async def _serve(session: Session, cls: type[Settings], serve: Callable[[Settings], Awaitable[None]]) -> Exit:
    from loom_servicekit.process.standalone import configure_process
    from loom_servicekit.settings import SettingsError

    try:
        await serve(configure_process(cls))
    except SettingsError as error:
        for fault in str(error).splitlines():
            session.output.say(fault)
        return Exit.USAGE
    return Exit.COMPLETED


DETAILS = """
All settings come from environment variables. If some are invalid, the command lists all of them and exits with code 2.
After SIGTERM or SIGINT the service finishes the accepted requests, and exits with code 0.
"""
_AS_EVENT_STORE = "The command reads its settings and stops as `loom event-store` does."
_NEEDS_STORE = f"{_AS_EVENT_STORE} The service needs the event store at `LOOM_EVENT_STORE_URL`."
_NEEDS_BOTH = f"{_NEEDS_STORE} The supervisor also needs the timers service at `LOOM_TIMERS_URL`."
_ALL = (
    Command("event-store", declare_nothing, _event_store, details=DETAILS, service=None),
    Command("supervisor", declare_nothing, _supervisor, details=_NEEDS_BOTH, service=None),
    Command("timers", declare_nothing, _timers, details=_NEEDS_STORE, service=None),
    Command("retention", declare_nothing, _retention, details=_NEEDS_STORE, service=None),
)
COMMANDS = {command.name: command for command in _ALL}
