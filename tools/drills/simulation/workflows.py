"""The workflow that runs a program, and the outside services that its steps call."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta
from typing import Any, ClassVar

import loom
from loom.errors import RetryAfter
from loom.kernel.model.replay_flags import rules_of
from loom.kernel.model.replay_rules import REPLAY
from loom.worker.earlier.context import EarlierContext
from loom.worker.registry import Workflow
from tools.drills.simulation import programs as p
from tools.drills.simulation.budgets import RESERVED, USED, declare_budgets
from tools.drills.simulation.database import Connection, Database
from tools.drills.simulation.ledger import Applied, Attempt, Committed, Diary, Ledger, family_of, is_within
from tools.drills.simulation.store import draw

BATCH_S = 7
RATE_S = 20
RATE = loom.Rate("bank", 1, per=RATE_S)
COSTLY_RATE = loom.Rate("bank", 2, per=2 * RATE_S, cost=2)
HEARTBEAT_S = 10  # longer than any step takes
RETRY = loom.Retry(2, initial=1, jitter=False)
FAILURES = (loom.StepFailed, loom.ChildFailed, TimeoutError)
"""The errors that a program expects."""


class Shop:
    """The programs by their place, and a service that applies each idempotency key once.

    `mended`: the families whose steps no longer have their trouble. `routed` and `budget`: as in `Story`. With a
    `database`, an effect is a commit instead.
    """

    current: ClassVar[Shop]  # for the steps with a queue, which can't be methods

    def __init__(self, ledger: Ledger, routed: str = "", database: Database | None = None, budget: int = 0) -> None:
        self.budget = budget
        Shop.current = self
        self.routed = routed
        self.ledger = ledger
        self._database = database
        self.programs: dict[str, p.Body] = {}
        self.mended: set[str] = set()
        self._keys: set[str] = set()

    def build_workflow(self, deploys: int) -> Workflow[..., Any]:
        """Return the one workflow, as the code has it after this many deploys."""

        @loom.workflow(retry=RETRY)
        async def order(ctx: loom.Context, program: str, place: str, first: int, notes: dict[str, int]) -> str:
            place = place or f"at{ctx.scheduled_at:%H%M%S}"
            if self.budget:
                declare_budgets(ctx, self.budget)
            await _Interpreter(self, ctx, deploys).run(program, place, first)
            return place

        return order

    def list_routed(self) -> list[Any]:
        """Return the steps that a worker runs for others. They share the workflows' queue, and so its limits."""
        return list(ROUTED.values()) if self.routed else []

    def make_step(self, method: Any, **options: Any) -> Any:
        """Return the step for `serve` or `undo`."""
        if self._database is None:
            return loom.step(**options)(method)
        function = _undo_in_transaction if method == self.undo else _serve_in_transaction
        return loom.step(transaction=self._database.connect, **{"name": "undo", **options})(function)

    async def serve(self, job: dict[str, Any], connection: Connection | None = None) -> str:
        """Have an effect at the end of the step, and return a receipt for it. `job` has members of `Attempt`."""
        step = loom.this_step()
        takes, trouble = job.pop("takes"), job.pop("trouble")
        run = self.ledger.list_runs(step.execution_id)[-1]
        job |= {"is_billed": True, "follows_cancel": run.head.cancel_seq is not None}
        attempt = Attempt(execution_id=step.execution_id, name=step.name, key=step.idempotency_key, **job)
        self.ledger.add(attempt)
        if attempt.pace == "hung" and step.attempt == 1:
            await asyncio.Event().wait()
        if attempt.pace == "refused" and step.attempt == 1:
            raise RetryAfter(str(RATE_S + 10))
        await asyncio.sleep(takes + 0.05 + draw(attempt.what) / 1000)  # timers of one moment may fire in any order
        step.spend(coins=USED)
        is_troubled = family_of(attempt.execution_id) not in self.mended
        if trouble == "declined":
            raise loom.Fatal("declined")
        if is_troubled and trouble in ("down", "bug"):
            raise ConnectionError("no response") if trouble == "down" else TypeError("a bug")
        is_lost = (is_troubled and trouble == "lost") or (trouble == "flaky" and step.attempt == 1)
        if connection is not None:
            connection.write(lambda: self.ledger.add(Committed(attempt=attempt, run=run)), loses_response=is_lost)
            return attempt.receipt
        if attempt.key not in self._keys:
            self._keys.add(attempt.key)
            self.ledger.add(Applied(attempt=attempt))
        if is_lost:
            raise TimeoutError
        return attempt.receipt

    async def undo(self, job: dict[str, Any], receipt: str, connection: Connection | None = None) -> str:
        """Undo the effect that has this receipt."""
        changes = {"what": f"{job['what']}/undo", "takes": 1, "trouble": job["undo"], "undo": None, "undoes": receipt}
        return await self.serve(job | changes, connection)


async def _serve_in_transaction(connection: Connection, job: dict[str, Any]) -> str:
    return await Shop.current.serve(job, connection)


async def _undo_in_transaction(connection: Connection, job: dict[str, Any], receipt: str) -> str:
    return await Shop.current.undo(job, receipt, connection)


async def _serve(job: dict[str, Any]) -> str:
    return await Shop.current.serve(job)


async def _undo(job: dict[str, Any], receipt: str) -> str:
    return await Shop.current.undo(job, receipt)


ROUTED = {
    name: loom.step(name=name, queue="default")(function)
    for name, function in (("ship", _serve), ("charge", _serve), ("undo", _undo))
}


class _Interpreter:
    """One call of the workflow function. The place of a part is that of its block, and its number there."""

    def __init__(self, shop: Shop, ctx: loom.Context, deploys: int) -> None:
        self._shop = shop
        self._ctx = ctx
        self._rules = ctx._rules if isinstance(ctx, EarlierContext) else rules_of(REPLAY)
        self._deploys = deploys
        self._began = ctx.now()
        self._own_diary = Diary()
        self._has_ended = False
        self._children: dict[str, p.Child] = {}

    @property
    def _diary(self) -> Diary:
        """This call's diary, which replaces that of earlier calls. The copied part of a log belongs to an ended run."""
        run = self._shop.ledger.runs[self._ctx.execution.incarnation]
        if not run.head.ended:
            run.diary = self._own_diary
        return self._own_diary

    async def run(self, program: str, place: str, first: int) -> None:
        try:
            for number, part in list(enumerate(self._shop.programs[program]))[first:]:
                if isinstance(part, p.Continue):
                    self._ctx.continue_as_new(program, place, number + 1, {})
                await self._begin(part, f"{place}/{number}")
        finally:
            self._has_ended = True

    async def _run_body(self, body: p.Body, place: str) -> None:
        for number, part in enumerate(body):
            await self._begin(part, f"{place}/{number}")

    async def _run_in_scope(self, body: p.Body, place: str) -> None:
        if not self._rules.keeps_debts:  # such a run has the version of the program from before `ctx.saga()`
            await self._run_body(body, place)
            return
        self._diary.failed.add(place)
        try:
            async with self._ctx.saga():
                await self._run_body(body, place)
        except (asyncio.CancelledError, *FAILURES):
            self._diary.failed.add(place)  # a rerun may have made the first note in the copied part of its log
            raise
        self._diary.failed.remove(place)
        if not any(is_within(place, outer) for outer in self._diary.failed):
            self._diary.final.add(place)

    def _begin(self, part: p.Part, place: str) -> Awaitable[Any]:
        return getattr(self, f"_{type(part).__name__.lower()}")(part, place)

    # Steps and waits.

    def _step(self, step: p.Step, place: str, what: str = "", cleans: str | None = None) -> Awaitable[str]:
        what = what or place
        future = asyncio.ensure_future(self._call(step, place, what, cleans))
        future.add_done_callback(lambda _: self._track_result(future, what, step.name))
        return future

    async def _leave(self, leave: p.Leave, place: str) -> None:
        step = p.Step("notify", takes=8, trouble="flaky", undo=leave.undo)
        asyncio.ensure_future(self._call(step, place, place, None))  # noqa: RUF006 - nothing awaits it
        self._diary.left[place] = leave.undo is not None

    def _call(self, step: p.Step, place: str, what: str, cleans: str | None) -> Awaitable[str]:
        rate = (COSTLY_RATE if step.pace == "costly" else RATE) if step.rated else None
        options: dict[str, Any] = {"rate": rate, "heartbeat": HEARTBEAT_S if step.pace else None}
        options |= {"reserve": {"coins": RESERVED}} if self._shop.budget else {}
        function = self._shop.make_step(self._shop.serve, name=step.name, label=what, **options)
        undo = self._shop.make_step(self._shop.undo, label=f"{what}/undo", **options)
        if step.name in ROUTED and self._shop.routed in ("always", ("even", "odd")[self._deploys % 2]):
            function = ROUTED[step.name].options(label=what, **options)
            undo = ROUTED["undo"].options(label=f"{what}/undo", **options)
        if step.undo is not None:
            function = function.options(undo=undo)
        job = {name: getattr(step, name) for name in ("takes", "trouble", "rated", "undo", "pace")}
        return function(job | {"what": what, "place": place, "cleans": cleans})

    def _track_result(self, future: asyncio.Future[str], what: str, name: str) -> None:
        if not future.cancelled() and future.exception() is None:
            self._diary.results[what] = future.result(), name

    async def _sleep(self, sleep: p.Sleep, place: str) -> None:
        due = self._began + timedelta(seconds=sleep.seconds)
        await self._ctx.sleep({"for": sleep.seconds, "rest": due - self._ctx.now(), "until": due}[sleep.form])

    async def _receive(self, receive: p.Receive, place: str) -> None:
        with suppress(loom.MessageTimeout):
            if receive.most:
                await self._receive_many(receive, place)
            elif receive.request:
                request = await self._ctx.request("ask", timeout=receive.patience)
                await request.reply(await self._step(p.Step("handle"), place, request.payload["what"]))
            else:
                message = await self._ctx.receive("note", timeout=receive.patience)
                await self._step(p.Step("handle"), place, message["what"])

    async def _receive_many(self, receive: p.Receive, place: str) -> None:
        batch = []
        with suppress(TimeoutError):
            async with self._ctx.timeout(receive.patience):
                batch = await self._ctx.receive_many("note", most=receive.most, within=BATCH_S)
        for message in batch:
            await self._step(p.Step("handle"), place, message["what"])

    async def _approve(self, approve: p.Approve, place: str) -> None:
        price = await self._step(p.Step("quote"), f"{place}/quote")
        with suppress(loom.MessageTimeout):
            await self._ctx.approval("pay", show=price, timeout=approve.patience)
            await self._step(p.Step("pay"), f"{place}/pay")

    async def _tell(self, _: p.Tell, place: str) -> None:
        sender = self._ctx.execution_id
        try:
            await self._ctx.send(family_of(sender), "note", {"what": f"note from {place}"}, key=place)
        except loom.StepFailed as error:
            if error.type_name not in ("IllegalTransition", "Deleted"):  # the receiver has ended
                raise

    async def _continue(self, _: p.Continue, place: str) -> None:
        pass

    # Children.

    async def _child(self, child: p.Child, place: str) -> None:
        self._children[place] = child
        program = repr(child.body)
        self._shop.programs[program] = child.body
        options = {"key": place} if child.how == "keyed" else {}
        options |= {"timeout": child.timeout} if child.timeout else {}
        # A cancel by the root's tag must end these as a cancel of the root does. It would also stop abandoned ones.
        options |= {"tags": [place], "label": f"child at {place}", "inherit_tags": child.on_close != "abandon"}
        workflow = loom.workflow_ref("order@0").options(on_parent_close=child.on_close, **options)
        if child.how in ("left", "shielded") or child.on_close == "abandon":
            self._shop.ledger.spared.add(place)
        if child.how in ("started", "left"):
            result = await self._ctx.start_child(workflow, program, place, 0, {})
        else:
            result = self._ctx.run_child(workflow, program, place, 0, {})
        if child.how != "left":
            outcome = await (asyncio.shield(result) if child.how == "shielded" else result)
            self._diary.results[place] = outcome, "order"

    def _spare_children(self, block: str, *hows: str) -> None:
        places = (place for place, child in self._children.items() if not hows or child.how in hows)
        self._shop.ledger.spared.update(place for place in places if is_within(place, block))

    # Blocks.

    async def _timeout(self, timeout: p.Timeout, place: str) -> None:
        passed = self._ctx.now() - self._began if timeout.rest else timedelta()
        try:
            async with self._ctx.timeout(timedelta(seconds=timeout.seconds) - passed):
                await self._run_body(timeout.body, place)
        except TimeoutError:
            self._spare_children(place, "keyed", "started")
            if not timeout.caught:
                raise
            await self._step(p.Step("charge"), f"{place}/instead", cleans=place)

    async def _try(self, block: p.Try, place: str) -> None:
        for number in range(block.tries):
            with suppress(*FAILURES):
                is_lucky = 0 < number == block.tries - 1
                run = self._run_in_scope if block.scoped else self._run_body
                return await run(p.remove_troubles(block.body) if is_lucky else block.body, f"{place}/{number}")

    async def _saga(self, saga: p.Saga, place: str) -> None:
        try:
            await self._run_body(saga.body, place)
        except (asyncio.CancelledError, *FAILURES) as cause:
            if self._rules.finishes_cleanups or not self._has_ended:
                self._diary.owed.add(place)
            try:
                await self._step(p.Step("refund", rated=saga.rated), f"{place}/refund", cleans=place)
            except asyncio.CancelledError:
                if not (
                    self._has_ended and isinstance(cause, asyncio.CancelledError) and self._rules.finishes_cleanups
                ):
                    self._diary.owed.discard(place)  # the manual lists a cancel during a cleanup as an exception
                raise
            self._diary.owed.discard(place)
            raise

    async def _together(self, together: p.Together, place: str) -> None:
        members = [self._begin(part, f"{place}/{number}") for number, part in enumerate(together.body)]
        with self._sparing_losers(place):
            match together.how:
                case "asyncio":
                    await self._gather_plainly(members, place)
                case "group":
                    await _run_group(members)
                case policy if members:
                    await self._ctx.gather(*members, policy=policy)

    async def _gather_plainly(self, members: list[Awaitable[Any]], place: str) -> None:
        try:
            await asyncio.gather(*members)
        except FAILURES:
            self._shop.ledger.spared.add(place)  # asyncio lets the other members go on
            raise

    async def _map(self, block: p.Map, place: str) -> None:
        def begin(item: int) -> Awaitable[Any]:
            body = block.body if item in block.troubled else p.remove_troubles(block.body)
            at = f"{place}/{item}"
            if block.scoped:
                return self._run_in_scope(body, at)
            return self._begin(body[0], at) if len(body) == 1 else self._run_body(body, at)

        limit = block.limit - self._deploys % 2 or 1
        with self._sparing_losers(place):
            ends = await self._ctx.map(
                begin,
                range(block.items),
                limit=limit,
                on_error="collect" if block.collect else "raise",
                max_failures=block.max_failures if block.collect else None,
            )
        self._diary.in_vain.update(f"{place}/{item}" for item, end in enumerate(ends) if isinstance(end, Exception))
        good = (item for item, end in enumerate(ends) if block.collect and not isinstance(end, BaseException))
        self._diary.good.update(f"{place}/{item}" for item in good)

    async def _patch(self, patch: p.Patch, place: str) -> None:
        if self._deploys and self._ctx.patched(place):
            await self._run_body(patch.body, place)

    @contextmanager
    def _sparing_losers(self, place: str) -> Iterator[None]:
        """Note that the children which still run go on beside the cleanups, unless the whole group was cancelled."""
        try:
            yield
        except FAILURES:
            self._spare_children(place)
            raise
        self._spare_children(place)


async def _run_group(members: list[Awaitable[Any]]) -> None:
    """Run the members in a TaskGroup, and raise its first error."""

    async def wait(member: Awaitable[Any]) -> None:
        await member

    try:
        async with asyncio.TaskGroup() as group:
            for member in members:
                group.create_task(member if asyncio.iscoroutine(member) else wait(member))
    except ExceptionGroup as errors:
        raise errors.exceptions[0] from None
