"""One address for all services, as Kubernetes has it: a new connection goes to any ready replica, and stays there."""

from __future__ import annotations

import asyncio
import time

import httpx

from tests.fixtures.replicas import READY
from tools.drills.network.lab import BALANCER, Lab, change_rules

# The readiness probe of the chart.
PERIOD_S = 5
TIMEOUT_S = 3
FAILURES = 2


class Balancer:
    """Probes each replica in a task of its own, and keeps the router's rules in line with the results."""

    def __init__(self, lab: Lab) -> None:
        self._lab = lab
        self._ports: dict[str, int] = {}
        self._ready: set[str] = set()
        self._probes: list[asyncio.Task[None]] = []

    def add(self, host: str, port: int) -> None:
        """Begin to probe the replica on this host, which counts as unready until then."""
        self._ready.discard(host)
        if host not in self._ports:
            self._ports[host] = port
            self._probes.append(asyncio.create_task(self._probe(host, port)))

    def list_unready(self) -> list[str]:
        """Return the hosts that get no new connections."""
        return [host for host in self._ports if host not in self._ready]

    async def _probe(self, host: str, port: int) -> None:
        failures = 0
        while True:
            began = time.monotonic()
            failures = 0 if await _is_ready(f"http://{self._lab.addresses[host]}:{port}{READY}") else failures + 1
            if failures == 0 and host not in self._ready:
                self._ready.add(host)
                self._route()
            elif failures >= FAILURES and host in self._ready:
                self._ready.remove(host)
                self._route()
            await asyncio.sleep(began + PERIOD_S - time.monotonic())

    def _route(self) -> None:
        rules = ["flush chain ip lab balancer"]
        for port in {self._ports[host] for host in self._ready}:
            addresses = [self._lab.addresses[host] for host in self._ready if self._ports[host] == port]
            choices = ", ".join(f"{number} : {address}" for number, address in enumerate(addresses))
            target = f"numgen random mod {len(addresses)} map {{ {choices} }}"
            rules.append(f"add rule ip lab balancer ip daddr {BALANCER} tcp dport {port} dnat to {target}")
        change_rules("\n".join(rules))


async def _is_ready(url: str) -> bool:
    try:
        async with httpx.AsyncClient(timeout=TIMEOUT_S, trust_env=False, verify=False) as http:
            return (await http.get(url)).is_success
    except httpx.TransportError:
        return False
