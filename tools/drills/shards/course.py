"""A round: one split under load, with the round's fault after each of its steps."""

from __future__ import annotations

import asyncio
import os
import sys
import time
from asyncio.subprocess import PIPE, STDOUT
from contextlib import AsyncExitStack, suppress

import asyncpg

from loom.client.event_store import HttpEventStore
from loom_event_store.postgres.store import PostgresEventStore
from loom_servicekit.background.retries import poll
from loom_servicekit.database.migrations import APPLICATION
from tests.fixtures.postgres import await_port
from tests.fixtures.stack import Stack
from tools.drills.shards.ground import Ground
from tools.drills.shards.halting import STEP
from tools.drills.shards.load import Load
from tools.drills.shards.verdicts import Verdict, describe_pause, describe_stalls, judge, list_unfinished

ROUNDS = {
    "calm": "an undisturbed split",
    "command": "the command is killed after each step",
    "services": "a service is killed after each step",
    "servers": "both Postgres servers are killed after each step",
    "unfenced": "a split without the fence, which must lose writes",
}
VICTIMS = (
    ("main", "timers"),
    ("main", "event-store"),
    ("main", "retention"),
    ("east", "event-store"),
    ("main", "supervisor"),
    ("east", "timers"),
    ("east", "retention"),
)
"""The shard and the service to kill after each step."""

ORDERS = 3  # that each namespace completes before the split, and after it
PATIENCE_S = 240  # a killed leader keeps its lease for up to a minute


class Round:
    """Splits the namespace `moves` off to the shard `east`, beside the namespace `stays`."""

    def __init__(self, name: str, ground: Ground) -> None:
        self._name = name
        self._ground = ground
        self._steps: list[int] = []

    async def run(self) -> list[Verdict]:
        """Run the round, and print its delays."""
        ground, main, east = self._ground, self._ground.main, self._ground.east
        async with AsyncExitStack() as opened:
            store = await opened.enter_async_context(HttpEventStore(main.url, key=ground.key))
            stale = await PostgresEventStore.open(main.postgres.database_url(main.database, APPLICATION), size=2)
            opened.push_async_callback(stale.close)
            loads = moves, stays = Load("moves", store, stale), Load("stays", store, stale)
            for load in loads:
                opened.push_async_callback(asyncio.wait, [asyncio.create_task(load.worker.run())])
                opened.callback(load.worker.stop)
            over = asyncio.Event()
            async with asyncio.timeout(3 * PATIENCE_S), asyncio.TaskGroup() as tasks:
                for load in loads:
                    tasks.create_task(load.run(over))
                await _wait_for_orders(*loads)
                split_at = time.monotonic()
                while not await self._run_command():
                    pass
                await _wait_for_orders(*loads)
                over.set()

            async def is_drained() -> bool:
                return not (await list_unfinished(moves, east) or await list_unfinished(stays, main))

            await poll(is_drained, every_s=1, within_s=PATIENCE_S)
        verdicts = [
            Verdict(self._steps == [*range(1, 8)], f"the command took the steps {self._steps}"),
            Verdict(moves.refused > 0 == stays.refused, f"the fence refused {moves.refused} writes of a stale store"),
        ]
        for load, owner, other in ((moves, east, main), (stays, main, east)):
            print(f"  {load.namespace}: {describe_pause(load, split_at)}")
            print(f"  {load.namespace}: longest waits: {await describe_stalls(ground, load, owner)}")
            async for holds, text in judge(ground, load, owner, other):
                verdicts.append(Verdict(holds, f"{load.namespace}: {text}"))
        return verdicts

    async def _run_command(self) -> bool:
        """Run `loom shard split`. Return False if the round has killed it."""
        main, east = self._ground.main, self._ground.east
        words = f"-m tools.drills.shards.halting shard split moves --to east --url {east.url} --main-url {main.url} -y"
        databases = ("--database", main.owner_url, "--standby", east.owner_url)
        environ = {**os.environ, "LOOM_API_KEY": self._ground.key}
        command = await asyncio.create_subprocess_exec(
            sys.executable, *words.split(), *databases, stdin=PIPE, stdout=PIPE, stderr=STDOUT, env=environ
        )
        assert command.stdin is not None
        assert command.stdout is not None
        async for line in command.stdout:
            print(f"  {time.strftime('%T')} {line.decode().rstrip()}", flush=True)
            if step := STEP.match(line.decode()):
                self._steps.append(int(step[1]))
                if self._name == "command":
                    command.kill()
                    await command.wait()
                    return False
                await self._disturb(int(step[1]))
                command.stdin.write(b"\n")
        assert await command.wait() == 0, "the split has failed"
        return True

    async def _disturb(self, step: int) -> None:
        main, east = self._ground.main, self._ground.east
        match self._name:
            case "services":
                shard, role = VICTIMS[step - 1]
                (replica,) = (main if shard == "main" else east).of(role)
                replica.kill()
                replica.start()
                assert replica.process is not None
                await asyncio.to_thread(await_port, replica.port, replica.process)
            case "servers":
                await asyncio.gather(*(asyncio.to_thread(stack.restart_postgres) for stack in (main, east)))
            case "unfenced" if step == 1:
                await _drop_fence(main)


async def _drop_fence(shard: Stack) -> None:
    """Drop the triggers of all tables. This locks the tables in another order than the load does."""
    while True:
        with suppress(asyncpg.DeadlockDetectedError):
            return await shard.postgres.execute("DROP FUNCTION event_store.guard_placement CASCADE", shard.database)


async def _wait_for_orders(*loads: Load) -> None:
    """Wait until new orders have been delivered in each namespace. Raises TimeoutError."""
    wanted = {load: len(load.paid) + ORDERS for load in loads}

    async def are_delivered() -> bool:
        return all(len(load.ledger.delivered) >= number for load, number in wanted.items())

    if not await poll(are_delivered, every_s=0.2, within_s=PATIENCE_S):
        raise TimeoutError(f"orders have made no progress for {PATIENCE_S} s")
