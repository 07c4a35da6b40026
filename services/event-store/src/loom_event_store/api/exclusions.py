"""The warning of `why` about an e-mail address in `not_by`. Only the service has the settings that decide on it."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from loom.kernel import calls as c
from loom.stores.event_store import EventStore
from loom.wire.paths import BY_CALL
from loom_servicekit.api.routes import Request, Route


def warn_of_addresses(store: EventStore, route: Route) -> Route:
    """Return the route for a service that reads no readable names, and so can't compare an address with any."""
    if route.template != BY_CALL[c.ReadWhy].template:
        return route

    async def explain(call: Any, request: Request) -> c.Why:
        why: c.Why = await route.act(call, request)
        address = await _locate_address(store, why)
        if address is None:
            return why
        warning = (
            f"{address} in `not_by` only bars a key or token with exactly that name or id: "
            "to compare addresses, set LOOM_ACCESS_NAME_CLAIM in the event store."
        )
        return replace(why, next=f"{why.next} {warning}")

    return replace(route, act=explain)


async def _locate_address(store: EventStore, why: c.Why) -> str | None:
    """Return an address that an approval of the execution, or of the child that delays it, excludes."""
    for cause in why.explained:
        is_shown = cause.depth == 0 or cause.head.ref == why.culprit
        if is_shown and any(reason.code == "approval" for reason in cause.reasons):
            call = c.ListApprovals(namespace=cause.head.namespace, execution_id=cause.head.execution_id)
            for approval in (await store.ask(call)).items:
                for name in approval.not_by:
                    if "@" in name:
                        return name
    return None
