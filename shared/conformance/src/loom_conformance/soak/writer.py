"""One writer of a soak: it competes for the arena, and writes on with credentials that it has lost."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from itertools import count
from random import Random
from typing import TypeVar

from loom.clock import SystemClock
from loom.errors import Busy, Gone, LeaseHeld, LoomError, NotClaimable, NotYet, ResumeContended, Stale
from loom.ids import Chain, ChainRef, ExecutionId, ExecutionRef
from loom.kernel import calls as c
from loom.stores.event_store import DamageHook, EventStore
from loom_conformance.checks import attempt
from loom_conformance.harness import SHORT_LEASE_MS, WORKFLOW, Execution, Harness, mint
from loom_conformance.soak.desk import race_at
from loom_conformance.soak.observations import ACCEPTED, CLAIM, RECREATE, Observation, Standing
from loom_conformance.soak.repairs import Repairer
from loom_conformance.soak.writes import WRITES, make_mark
from loom_conformance.subject import Subject

STALL_MS = SHORT_LEASE_MS * 7 // 5  # longer than a lease, by any clock
BUSY_ROUNDS = 500

ENDS = ("park", "park", "continue", "release", None)
"""The last write of an owner, at random. None: it stalls until its lease has expired."""
WORK = sorted(WRITES.keys() - {"park", "answer", "continue", "release", "delete"})
"""Surfaces on which an owner keeps its execution."""
PRELUDES = {"reservations": ("budgets",), "settlements": ("budgets", "reservations")}
"""Without these writes before it, one to the surface would change nothing."""
SIDE_WORK = ("events", "meta", "transcripts", "reports", "delete")

A = TypeVar("A")


@dataclass(frozen=True, slots=True, kw_only=True)
class Ground:
    """The executions of a soak. All writers compete for the `arena`. Nobody owns the `bystander`.

    The ids of all others begin with that of the arena, too, except for that of the `desk`, which has no owner to lose.
    """

    arena: ExecutionId
    bystander: ExecutionRef
    desk: ExecutionRef


class Writer:
    """A writer. Call `take_turn` again and again, and collect what it passes to `report`."""

    def __init__(self, subject: Subject, ground: Ground, report: Callable[[Observation], None], rng: Random) -> None:
        self._harness = Harness(replace(subject, store=PatientStore(subject.store, rng)), ground.arena)
        self._arena = ground.arena
        self._repairer = Repairer(self._harness, subject.store if isinstance(subject.store, DamageHook) else None)
        self._bystander = self._find(ground.bystander, Chain(ground.bystander.incarnation))
        self._desk = self._find(ground.desk, Chain(ground.desk.incarnation))
        self._report = report
        self._rng = rng
        self._numbers = count()
        self._clock = subject.clock or SystemClock()
        self._owned_until = 0

    async def take_turn(self) -> None:
        """Try to claim the arena. Own it for some writes, answer its park, or wait a little for its owner."""
        if self._rng.random() < 0.2:
            await self._repairer.repair(self._arena)
        claimed = await attempt(self._claim(self._arena))
        match claimed:
            case Execution():
                await self._own(claimed)
            case NotClaimable():
                await self._answer_park()
            case LeaseHeld() | NotYet():
                await race_at(self._desk, self._rng)
                await self._harness.pass_time(self._rng.randint(10, 50))
            case error:
                raise error

    async def _own(self, arena: Execution) -> None:
        if self._rng.random() < 0.2:
            await self._repairer.damage_own(arena.ref, lambda: self._clock.now() < self._owned_until)
        last = self._rng.choice(ENDS)
        chosen = self._rng.choices(WORK, k=self._rng.randint(1, 3))
        work = (each for surface in chosen for each in (*PRELUDES.get(surface, ()), surface))
        surfaces = ["events", *work, *filter(None, [last])]
        await self._work(arena, surfaces, stall=last is None)
        if self._rng.random() < 0.3:
            await self._cycle_side()

    async def _answer_park(self) -> None:
        """Acquire the arena's park and answer it, unless another writer is faster."""
        park = await self._harness.store.ask(c.ReadPark(namespace=self._harness.namespace, execution_id=self._arena))
        if park.park_seq is None:
            return
        acquirer = self._find(park.execution, park.chain)
        acquirer.park_seq = park.park_seq
        try:
            acquirer.credential = await acquirer.acquire(token=park.token, ttl_ms=SHORT_LEASE_MS)
        except (Stale, Gone):
            return
        self._owned_until = 0  # others may acquire the park at any time
        self._observe(acquirer, CLAIM, ACCEPTED)
        stall = self._rng.random() < 0.3
        await self._work(acquirer, [] if stall else ["answer"], stall=stall)

    async def _cycle_side(self) -> None:
        """Own an execution from its birth to its deletion. Half of the time, start its id again."""
        side = await self._claim(ExecutionId(mint(f"{self._arena}-side")))
        if await self._work(side, SIDE_WORK) and self._rng.random() < 0.5:
            await side.recreate()
            self._observe(side, RECREATE, ACCEPTED)
            await self._sweep(side)

    async def _claim(self, execution_id: ExecutionId) -> Execution:
        """Claim the execution, and start it if it doesn't exist. Raises the errors of a claim."""
        start = c.StartIfAbsent(workflow=WORKFLOW, queue=self._harness.queue)
        unclaimed = self._harness.unknown_execution()
        call = unclaimed.claim_call(
            SHORT_LEASE_MS, token=None, incarnation=None, execution_id=execution_id, start=start
        )
        owned_until = self._clock.now() + SHORT_LEASE_MS
        claimed = await self._harness.store.ask(call)
        self._owned_until = owned_until
        own = self._find(claimed.credential.execution, claimed.head.chain)
        own.credential = claimed.credential
        self._observe(own, CLAIM, ACCEPTED)
        return own

    def _find(self, ref: ExecutionRef, chain: Chain) -> Execution:
        address = ChainRef(namespace=ref.namespace, execution_id=ref.execution_id, chain=chain)
        return Execution(self._harness, ref, address)

    # --- writing ------------------------------------------------------------------------------------------------------

    async def _work(self, own: Execution, surfaces: Iterable[str], *, stall: bool = False) -> bool:
        """Write to the surfaces in order, then perhaps stall. After a loss, check that all writes are refused.

        Returns False if the execution was lost.
        """
        if self._rng.random() < 0.2:
            await self._trespass(own)
        for surface in surfaces:
            if not await self._write(own, surface, Standing.LIVE):
                break
        else:
            if not stall:
                return True
            await self._harness.pass_time(STALL_MS)
        await self._sweep(own)
        return False

    async def _sweep(self, lost: Execution) -> None:
        """Write to every surface with a dead credential."""
        for surface in self._rng.sample(sorted(WRITES), len(WRITES)):
            await self._write(lost, surface, Standing.DEAD)
        await self._trespass(lost)

    async def _trespass(self, own: Execution) -> None:
        """Write to the bystander with the credential of another execution, except for messages, which allow this."""
        target = self._find(self._bystander.ref, self._bystander.chain.chain)
        target.credential = own.credential
        await self._write(target, self._rng.choice(sorted(WRITES.keys() - {"messages"})), Standing.FOREIGN)

    async def _write(self, own: Execution, surface: str, standing: Standing) -> bool:
        """Write once, and return whether the store accepted it."""
        mark, renewed_until = make_mark(self._rng), self._clock.now() + SHORT_LEASE_MS
        answer = await attempt(WRITES[surface](own, mark, self._bystander))
        outcome = answer.code if isinstance(answer, LoomError) else ACCEPTED
        if standing is Standing.LIVE and self._clock.now() < self._owned_until:
            standing = Standing.HELD
        if surface == "renew" and outcome == ACCEPTED:
            self._owned_until = renewed_until
        self._observe(own, surface, outcome, standing, mark)
        return outcome == ACCEPTED

    def _observe(
        self, own: Execution, surface: str, outcome: str, standing: Standing = Standing.LIVE, mark: str = ""
    ) -> None:
        self._report(
            Observation(
                surface=surface,
                execution=own.ref,
                token=own.held_credential.token,
                number=next(self._numbers),
                mark=mark,
                outcome=outcome,
                standing=standing,
            )
        )


class PatientStore:
    """A store that repeats calls while it is busy. Then nothing was written."""

    def __init__(self, store: EventStore, rng: Random) -> None:
        self._store = store
        self._rng = rng

    async def ask(self, call: c.Call[A]) -> A:
        for _ in range(BUSY_ROUNDS):
            try:
                return await self._store.ask(call)
            except (Busy, ResumeContended):
                await asyncio.sleep(self._rng.uniform(0.001, 0.003))
        return await self._store.ask(call)
