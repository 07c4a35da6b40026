"""The exit code of an error or a status, and advice on what to do about an error."""

from __future__ import annotations

from urllib.parse import urlsplit

from loom import errors as e
from loom.client.http.transport import HandshakeFailed, ProxyFailed, Unreachable
from loom.kernel.model.heads import Status
from loom.kernel.text.commands import Commands
from loom.stores.refusals import allows_recreate, is_about_path, is_of_other_part
from loom.stores.urls import is_database
from loom.variables import drop_login
from loom_cli.exits import Exit

DEFAULT_PORT = 7300
CHECK_URL = "check that --url or LOOM_URL has the event store's port and path prefix, without /v1 or /console"
_WITH_FIX = (HandshakeFailed, ProxyFailed)
"""Failed connections whose message says what to do."""


def exit_of_error(error: e.LoomError) -> Exit:
    """Return the exit code for an error of the store."""
    match error:
        case e.NotFound() | e.ExecutionGone():
            return Exit.NOT_FOUND
        case e.StoreUnavailable():
            return Exit.UNREACHABLE
        case e.Invalid():
            return Exit.USAGE
    return Exit.FAILED


def exit_of_status(shown: str, cancelled_by: str | None = None) -> Exit:
    """Return the exit code for a display status. `cancelled_by`: the `by` of EXECUTION_CANCELLED."""
    if shown == "blocked":
        return Exit.BLOCKED
    if shown == Status.FAILED:
        return Exit.FAILED
    if shown == Status.CANCELLED:
        return Exit.TERMINATED if cancelled_by in ("terminate", "deadline") else Exit.CANCELLED
    return Exit.NOT_FOUND if shown == Status.DELETED else Exit.COMPLETED


def advise(error: e.LoomError, url: str | None = None, commands: Commands | None = None) -> str | None:
    """Return the next step as a command or a sentence. None if the message says enough."""
    execution, commands = str(error.extensions.get("execution_id", "ID")), commands or Commands()
    match error:
        case e.StoreUnavailable() if is_of_other_part(error):
            return None
        case e.StoreUnavailable() if url is not None and is_database(url):
            # The error names its own fix, and there is no event store whose address could be wrong.
            return None
        case e.StoreUnavailable() if url is not None:
            return _advise_server(url, commands) if is_server_absent(error) else _advise_present_server(error)
        case e.NotFound() if is_about_path(error):
            return f"{CHECK_URL}, and that the server isn't older than this command"
        case e.NotFound() if "namespace" in error.extensions:
            return "pass --namespace or set LOOM_NAMESPACE to a namespace that your API key may use"
        case e.NotFound() if "schedule" in error.extensions:
            return commands.format("schedule list")
        case e.IllegalTransition() if "schedule" in error.extensions:
            return commands.format("schedule show", str(error.extensions["schedule"]))
        case e.NotFound() if "key" in error.extensions:
            return commands.format("approvals")
        case e.NotFound() | e.Gone():
            return commands.format("list")
        case e.Deleted() if allows_recreate(error):
            return "pass --recreate to loom start to use the ID again"
        case e.Deleted():
            return f"{commands.format('why', execution)}   # shows why the execution was deleted, and any archived copy"
        case e.AlreadyExists():
            return (
                "pass another --id, or --if-exists return to get the existing execution; "
                "to start an ended one again, run loom delete and then pass --recreate"
            )
        case e.NotParked():
            return f"{commands.format('why', execution)}   # shows what the execution is doing"
        case e.CredentialRequired():
            why = "only the execution's worker can write events; use loom cancel, terminate or fail instead"
            return f"{commands.format('show', execution)}   # {why}"
        case e.Superseded():
            return f"{commands.format('ownership', execution)}   # shows the execution's current owner"
        case e.IllegalTransition():
            return commands.format("show", execution)
        case e.Contended():
            return "try the same command again in a moment"
    return None


def is_server_absent(error: e.StoreUnavailable) -> bool:
    """Return whether nothing accepted the connection. Only then can it help to start a server."""
    return isinstance(error.__cause__, Unreachable) and not isinstance(error.__cause__, _WITH_FIX)


def _advise_present_server(error: e.StoreUnavailable) -> str | None:
    return None if isinstance(error.__cause__, _WITH_FIX) else f"if the error persists, {CHECK_URL}"


def _advise_server(url: str, commands: Commands) -> str:
    """Suggest `loom dev` only if it can serve at this URL."""
    parts, other = urlsplit(url), f"if yours is not at {drop_login(url)}, pass --url or set LOOM_URL"
    if parts.scheme != "http" or parts.hostname not in ("127.0.0.1", "localhost") or parts.path or not parts.port:
        return f"check that the server runs; {other}"
    dev = commands.format_local("dev", port=parts.port != DEFAULT_PORT and str(parts.port))
    return f"{dev}   # starts a server; {other}"
