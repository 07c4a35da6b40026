"""A clerk who works through a backlog of bills, while mishaps come between an early input and its write."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from random import Random

import loom
from loom.errors import Refused
from loom.kernel import calls as c
from loom.kernel.model.events import EventKind
from tools.drills.simulation.ledger import CLERK, Entry, Ledger
from tools.drills.simulation.store import WatchedStore
from tools.drills.simulation.stories import KillWorker, Mishap

SHARE = 0.1  # of the stories
BILLS = 14
RUN_BILLS = 9  # after which the clerk continues as new
PATIENCE_S = 300


@dataclass(frozen=True, kw_only=True, eq=False)
class Paid(Entry):
    """An attempt to pay a bill has begun. The flags say what the log had at that moment."""

    bill: str
    key: str
    is_consumed: bool
    is_cancelled: bool


@dataclass(frozen=True, kw_only=True, eq=False)
class Recalled(Entry):
    """The sender has withdrawn this bill in time."""

    bill: str


def draw_mishaps(seed: int) -> tuple[Mishap, ...]:
    """Return the clerk's mishaps in the story of this seed."""
    rng = Random(f"clerk {seed}")
    bills = sorted(rng.sample(range(BILLS), rng.randint(1, 3))) if rng.random() < SHARE else []
    return tuple(
        Mishap(rng.choice(("withdraw", "forge", "note", "cancel", "kill", "kill after write")), bill) for bill in bills
    )


class Clerk:
    """Has the workflow, and causes each mishap during the payment of its bill."""

    def __init__(
        self, mishaps: tuple[Mishap, ...], store: WatchedStore, ledger: Ledger, kill: Callable[[KillWorker], None]
    ) -> None:
        self._mishaps = {f"bill{mishap.bill}": mishap for mishap in mishaps}
        self._store = store
        self._ledger = ledger
        self._kill = kill

    def build_workflow(self) -> loom.Workflow[[str], str]:
        """Return a workflow that pays each bill. Every third bill takes a detour through a child."""
        pay = loom.step(name="pay bill")(self._pay)

        @loom.workflow(name=CLERK)
        async def clerk(ctx: loom.Context, checked: str) -> str:
            if checked:
                return checked
            with suppress(loom.MessageTimeout):
                for number in range(RUN_BILLS):
                    bill = await ctx.receive("bill", timeout=5)
                    if number % 3 == 2:
                        bill = await ctx.run_child(clerk, bill)
                    await pay(bill, ctx.now())  # a replay with another time would block
                ctx.continue_as_new("")
            return ""

        return clerk

    async def run(self, client: loom.Client, deploy: Callable[[], None]) -> None:
        """Send all bills before the clerk begins, and wait for its end."""
        deploy()  # so that no worker is about to be killed
        await client.start(loom.workflow_ref(f"{CLERK}@0").options(id=CLERK, delay=5), "")
        for number in range(BILLS):
            await client.send(CLERK, "bill", f"bill{number}", id=f"bill{number}")
        for _ in range(PATIENCE_S):
            await asyncio.sleep(1)
            if self._ledger.list_runs(CLERK)[-1].head.ended:
                break

    async def _pay(self, bill: str, at: datetime) -> None:
        run = self._ledger.list_runs(CLERK)[-1]
        is_consumed = any(form["message_id"] == bill for form in run.read(EventKind.MESSAGE_CONSUMED))
        key, is_cancelled = loom.this_step().idempotency_key, run.head.cancel_seq is not None
        self._ledger.add(Paid(bill=bill, key=key, is_consumed=is_consumed, is_cancelled=is_cancelled))
        if mishap := self._mishaps.pop(bill, None):
            with suppress(Refused):  # the last bill has no next one
                await self._cause(mishap)

    async def _cause(self, mishap: Mishap) -> None:
        head = self._ledger.list_runs(CLERK)[-1].head
        match mishap.what:
            case "withdraw":
                bill = f"bill{mishap.bill + 1}"
                call = c.WithdrawMessage(namespace=head.namespace, execution_id=head.execution_id, message_id=bill)
                if (await self._store.ask(call)).status == "withdrawn":
                    self._ledger.add(Recalled(bill=bill))
            case "forge":
                self._store.forges_input = True
            case "note":
                note = c.AppendIfUnchanged(
                    namespace=head.namespace,
                    execution_id=head.execution_id,
                    incarnation=head.incarnation,
                    batch_id=f"note{mishap.bill}",
                    token=head.token,
                    kind=EventKind.ANNOTATED,
                )
                await self._store.ask(note)
            case "cancel":
                await loom.Client(self._store).cancel(CLERK)
            case "kill" | "kill after write":
                self._kill(KillWorker(written=mishap.what == "kill after write"))
