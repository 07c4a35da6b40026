"""The check of a start by name, which turns doubts into a refusal or a warning."""

from __future__ import annotations

from loom.client.start_checks import locate_doubt
from loom.errors import NotFound
from loom.kernel import calls as c
from loom_event_store.clients.backend import Backend


async def check_start(backend: Backend, start: c.Start) -> str | None:
    """Return a warning, or None. Raises UnknownWorkflow or UnfitArguments, unless the request may be a retry."""
    doubt = await locate_doubt(backend.ask, start)
    if doubt is not None and doubt.refusal is not None and not await _exists(backend, start):
        raise doubt.refusal(doubt.format_with("To start it anyway, add check=false"), workflow=start.workflow)
    return None if doubt is None else doubt.text


async def _exists(backend: Backend, start: c.Start) -> bool:
    """A retry must get its execution, although the workers have changed since the first try."""
    if start.if_exists in ("again", "replace"):
        return False  # their ids are usually taken, and a run that can't work must not replace one that does
    try:
        await backend.ask(c.ReadHead(namespace=start.namespace, execution_id=start.execution_id))
    except NotFound:
        return False
    return True
