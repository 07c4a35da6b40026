"""A failover that loses two acknowledged ownership changes. Credentials from before it must be refused afterwards."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from typing import Any, Literal

from loom.errors import LoomError, StoreUnavailable
from loom.ids import Credential
from loom.kernel import calls as c
from loom_conformance import Subject
from loom_conformance.checks import attempt
from loom_conformance.harness import LEASE_MS, WORKFLOW, Execution, Harness, mint, mint_grant_secret
from loom_conformance.surfaces import WRITES
from loom_embedded.schemas import SCHEMAS
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.database.migrations import APPLICATION, migrate
from tests.fixtures.pgbouncer import running_pgbouncer
from tests.fixtures.postgres import Postgres
from tools.drills.failover.address import address_of
from tools.drills.failover.standby import Pair, streaming_pair
from tools.drills.findings import Claim

Way = Literal["directly", "through pgbouncer"]
PATIENCE_S = 30

# The epoch without the timeline: only the store's own number, which a promotion does not change.
_NO_TIMELINE = """CREATE OR REPLACE FUNCTION event_store.epoch() RETURNS bigint LANGUAGE sql VOLATILE AS
'SELECT epoch FROM event_store.store'"""


@dataclass(slots=True)
class GrantPair:
    """Two grants held when the primary dies: an owner's, and an acquirer's on a park."""

    owned: Execution
    acquired: Execution

    def execution_for(self, surface: str) -> Execution:
        return self.acquired if surface == "answer" else self.owned


async def run(way: Way) -> list[Claim]:
    """Run one failover, from the base backup to the checks on the promoted standby."""
    with streaming_pair() as pair:
        name = await pair.primary.create_database()
        await migrate(pair.primary.database_url(name), SCHEMAS)
        async with _open_store(pair.primary, way, name) as (store, lead_to):
            return await _failover(pair, name, store, lambda: lead_to(pair.standby.port))


@asynccontextmanager
async def _open_store(
    primary: Postgres, way: Way, name: str
) -> AsyncIterator[tuple[PostgresEventStore, Callable[[int], None]]]:
    """Open one store for the whole course. Its address stays the same while the server behind it changes."""
    async with AsyncExitStack() as stack:
        address = await stack.enter_async_context(address_of(primary.port))
        url = f"postgresql://{APPLICATION}@127.0.0.1:{address.port}"
        pooler = "session"
        if way == "through pgbouncer":
            url = stack.enter_context(running_pgbouncer(Postgres(url), APPLICATION))
            pooler = "transaction"
        store = await PostgresEventStore.open(f"{url}/{name}", pooler=pooler, size=4)  # type: ignore[arg-type]
        stack.push_async_callback(store.close)
        yield store, address.lead_to


async def _failover(pair: Pair, name: str, store: PostgresEventStore, switch: Callable[[], None]) -> list[Claim]:
    harness = Harness(Subject(name="postgres", store=store), "failover")
    zombie, survivor, spare = await _start_pair(harness), await _start_pair(harness), await harness.start_owned()
    waiting = await harness.start_parked()
    next_queue = Harness(harness.subject, "failover-next")
    leased = [await next_queue.start_owned() for _ in range(5)]
    shipped = await _credentials(zombie)
    await pair.await_shipped()
    await pair.disconnect()
    await _bump_twice(zombie)
    lost = await _credentials(zombie)
    acknowledged = len(await zombie.owned.log())

    pair.kill_primary()
    began = time.monotonic()
    await pair.promote()
    switch()
    promoted = time.monotonic()
    claimed = await retry_while_unavailable(lambda: _claim_all(next_queue, len(leased)))
    claimed_s = time.monotonic() - promoted

    kept = len(await zombie.owned.log())
    epoch = (await store.ask(c.ReadStore())).epoch
    claims = [
        Claim(
            "the standby takes over without the events that it never received",
            f"{acknowledged - kept} events lost, promoted in {promoted - began:.2f} s, epoch {epoch}",
            acknowledged > kept and epoch == 2,
        ),
        Claim(
            "claims work at once, despite leases from before the failover",
            f"{len(claimed)} of {len(leased)} in {claimed_s:.2f} s, tokens {_format_tokens_of(claimed)}",
            {one.credential.token.epoch for one in claimed} == {2} and len(claimed) == len(leased) and claimed_s < 5,
        ),
        await _check_refused("writes of an owner that the standby never saw", zombie, lost, "lost-history"),
        await _check_refused("writes of the previous owner, whose token is stored", zombie, shipped, "stale"),
        await _check_refused(
            "writes of an owner whose grant the standby has", survivor, await _credentials(survivor), "stale"
        ),
    ]
    await zombie.owned.claim()
    await zombie.acquired.acquire()
    claims += [
        await _check_refused("writes of the first owner, after another one claimed", zombie, lost, "stale"),
        await _check_accepted("writes of the new owner", zombie.owned),
        await _check_accepted_resume("a timer of a park that the standby has", waiting),
    ]
    await pair.standby.execute(_NO_TIMELINE, name)
    answer = await attempt(spare.append("STEP_COMPLETED"))
    claims.append(
        Claim(
            "negative control: without the timeline in the guard",
            f"a write from before the failover is {_describe(answer)}",
            not isinstance(answer, LoomError),
        )
    )
    return claims


async def _start_pair(harness: Harness) -> GrantPair:
    acquired = await harness.start_parked()
    acquired.credential = await acquired.acquire()
    return GrantPair(owned=await harness.start_owned(), acquired=acquired)


async def _credentials(grants: GrantPair) -> dict[str, Credential]:
    return {surface: grants.execution_for(surface).held_credential for surface in WRITES}


async def _bump_twice(grants: GrantPair) -> None:
    """Change the owner twice and write an event each time. The standby does not get any of it."""
    for _ in range(2):
        await grants.owned.release()
        await grants.owned.claim()
        await grants.owned.append("STEP_COMPLETED")
        grants.acquired.credential = await grants.acquired.acquire()


async def _claim_all(harness: Harness, most: int) -> tuple[c.Claimed, ...]:
    call = c.ClaimRunnable(
        namespace=harness.namespace,
        queue=harness.queue,
        workflows=(f"{WORKFLOW}@0",),
        max=most,
        grant_secret=mint_grant_secret(),
        owner=mint("owner"),
        ttl_ms=LEASE_MS,
    )
    return (await harness.store.ask(call)).items


async def retry_while_unavailable(ask: Callable[[], Awaitable[Any]]) -> Any:
    """Retry while the store is unavailable, as a worker does."""
    deadline = time.monotonic() + PATIENCE_S
    while True:
        try:
            return await ask()
        except StoreUnavailable:
            if time.monotonic() > deadline:
                raise
            await asyncio.sleep(0.02)


async def _check_refused(who: str, grants: GrantPair, credentials: dict[str, Credential], code: str) -> Claim:
    """Check that every surface refuses the credentials with this code, and that nothing changes."""
    codes: list[str] = []
    before = [await grants.owned.read_everything(), await grants.acquired.read_everything()]
    for surface, writes in WRITES.items():
        for write in writes:
            codes.append(_describe(await attempt(write(grants.execution_for(surface), credentials[surface]))))
    unchanged = before == [await grants.owned.read_everything(), await grants.acquired.read_everything()]
    shown = _format_tokens(credentials.values())
    found = ", ".join(f"{one} {codes.count(one)}" for one in sorted(set(codes)))
    summary = f"{found} of {len(codes)}; {'nothing' if unchanged else 'SOMETHING'} changed; token {shown}"
    return Claim(f"{who}: {code}", summary, set(codes) == {code} and unchanged)


async def _check_accepted(who: str, execution: Execution) -> Claim:
    answer = await attempt(execution.append("EXECUTION_COMPLETED"))
    return Claim(f"{who}: accepted", _describe(answer), not isinstance(answer, LoomError))


async def _check_accepted_resume(who: str, execution: Execution) -> Claim:
    answer = await attempt(execution.resume())
    return Claim(f"{who}: accepted", _describe(answer), not isinstance(answer, LoomError))


def _describe(answer: Any) -> str:
    return answer.code if isinstance(answer, LoomError) else "accepted"


def _format_tokens_of(claimed: Iterable[c.Claimed]) -> str:
    return _format_tokens(one.credential for one in claimed)


def _format_tokens(credentials: Iterable[Credential]) -> str:
    return ", ".join(sorted({credential.token.display for credential in credentials}))
