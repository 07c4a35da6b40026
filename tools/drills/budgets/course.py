"""An operator raises the budget each time that all agents wait. The provider's bill must never exceed it.

Each answer uses all its `max_tokens`, so that the reservations have little slack in which a lost request could hide.
"""

import asyncio
import itertools
import threading
import time
from collections import Counter
from pathlib import Path

import loom
from loom.client.budgets import Balance
from tests.fixtures.doubles.mock_provider import Asked, MockProvider, Say
from tests.fixtures.stack import running_stack
from tools.drills.budgets.worker import LEASE_MS, MAX_TOKENS, TURNS, write_report
from tools.drills.findings import Findings
from tools.drills.workers import Worker, running_workers

AGENTS = 100
WORKERS = 3
REPLICAS = {"event-store": 2, "supervisor": 1, "timers": 1, "retention": 1}
RAISE = 400_000  # tokens; less than the first requests of all agents reserve
FAULT_EVERY = 35  # requests
FAULTS_MAX = 8
SETTINGS = {"LOOM_LIMITS_CLAIMS_WITHOUT_PROGRESS": str(FAULTS_MAX + 1)}  # the workers take no quarantined agents
ANSWER_S = 0.2
PATIENCE_S = 900
PROGRAM = "tools.drills.budgets.worker"
NEEDED = ("raises", "workers killed", "workers frozen", "lost requests")


class Faults:
    """The provider's script. Before some answers, it kills the worker that waits for them, or freezes it."""

    def __init__(self) -> None:
        self.workers: list[Worker] = []
        self.counts = Counter[str]()
        self.under_way = threading.Lock()
        self._requests = itertools.count(1)

    def __call__(self, asked: Asked) -> Say:
        if next(self._requests) % FAULT_EVERY == 0 and self.counts.total() < FAULTS_MAX:
            with self.under_way:
                self._strike(int(asked.body["metadata"]["user_id"]))
        time.sleep(ANSWER_S)
        return Say("x" * MAX_TOKENS)

    def _strike(self, pid: int) -> None:
        for worker in [each for each in self.workers if each.runs and each.pid == pid]:
            fate = "workers frozen" if self.counts.total() % 2 else "workers killed"
            self.counts[fate] += 1
            if fate == "workers killed":
                worker.restart()
            else:
                worker.freeze()
                time.sleep(1.5 * LEASE_MS / 1000)
                worker.thaw()


def run_course(folder: Path) -> Findings:
    """Check that the budget covers the bill at each halt, although requests are lost."""
    faults = Faults()
    with running_stack(replicas=REPLICAS, environ=SETTINGS, folder=folder) as stack, MockProvider(faults) as provider:
        stores = itertools.islice(itertools.cycle(stack.of("event-store")), WORKERS)
        with running_workers(folder, PROGRAM, *([store.url, provider.url] for store in stores), start=False) as workers:
            faults.workers = workers
            return asyncio.run(_run(stack.url, provider, faults))


async def _run(url: str, provider: MockProvider, faults: Faults) -> Findings:
    findings = Findings(NEEDED, Counter(agents=AGENTS))
    async with loom.Client(url) as client, asyncio.timeout(PATIENCE_S):
        agents = [await client.start(write_report, f"topic {nth}", RAISE) for nth in range(AGENTS)]
        for worker in faults.workers:
            worker.start()
        while True:
            balance = await _await_halt(client, faults)
            line = f"budget {balance.amount} · spent {balance.spent} · billed {provider.tokens}"
            print(f"{line} · waiting {balance.waiting}", flush=True)
            if not provider.tokens <= balance.spent <= balance.amount:
                findings.violations.append(f"the bill isn't covered: {line}")
            if not balance.waiting:
                break
            await client.set_budget(name="tenant", key="acme", amount=balance.amount + RAISE)
            findings.counts["raises"] += 1
        recorded = sum([await agent.result() for agent in agents])
    findings.counts.update(faults.counts)
    findings.counts["lost requests"] = len(provider.requests) - AGENTS * TURNS
    findings.counts["tokens of lost requests"] = provider.tokens - recorded
    return findings


async def _await_halt(client: loom.Client, faults: Faults) -> Balance:
    """Return the balance once each agent has ended, or needs more than the budget has left."""
    while True:
        await asyncio.sleep(1)
        before = await client.budgets()
        is_quiet = before and not before[0].reserved and not faults.under_way.locked()
        if is_quiet and await _all_wait(client) and await client.budgets() == before:
            return before[0]


async def _all_wait(client: loom.Client) -> bool:
    async for head in client.list():
        if not head.ended:
            why = await client.why(head.execution_id)
            if [reason.code for reason in why.reasons] != ["budget"]:
                return False
    return True
