"""The timers service over HTTP, and the services that timers asks for a delayed retry of a resume."""

from __future__ import annotations

from typing import Self

from loom.client.http.connection import ATTEMPTS, HttpClient
from loom.client.http.transport import Transport
from loom.stores.timer_store import ReadTimers, Redrive, Redriven, Retire, Retired, Schedule, Scheduled, Timers
from loom.wire.paths import Path
from loom.wire.scopes import Scope

SCHEDULE = Path(Schedule, Scope.SERVE, "PUT", "/v1/timers", "Create or advance a timer row")
RETIRE = Path(Retire, Scope.SERVE, "POST", "/v1/timers:retire", "Remove a timer row")
READ = Path(
    ReadTimers,
    Scope.READ,
    "GET",
    "/v1/namespaces/{namespace}/executions/{execution_id}/timers",
    "Read the timer rows of an execution",
)
REDRIVE = Path(Redrive, Scope.SERVE, "POST", "/v1/redrives", "Retry a contended resume")


class HttpTimerStore:
    """The `TimerRows` of the timers service at `url`. Raises StoreUnavailable if it can't be reached."""

    def __init__(self, url: str, *, transport: Transport | None = None, attempts: int = ATTEMPTS) -> None:
        self._http = HttpClient(url, transport=transport, attempts=attempts)

    async def schedule(self, call: Schedule) -> Scheduled:
        return await self._http.ask(SCHEDULE, call)

    async def retire(self, call: Retire) -> Retired:
        return await self._http.ask(RETIRE, call)

    async def read(self, call: ReadTimers) -> Timers:
        return await self._http.ask(READ, call)

    async def close(self) -> None:
        await self._http.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *exc: object) -> None:
        await self.close()


class HttpRedriver:
    """The `Redriver` of the service at `url`."""

    def __init__(self, url: str, *, transport: Transport | None = None, attempts: int = ATTEMPTS) -> None:
        self._http = HttpClient(url, transport=transport, attempts=attempts)

    async def redrive(self, call: Redrive) -> Redriven:
        return await self._http.ask(REDRIVE, call)

    async def close(self) -> None:
        await self._http.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *exc: object) -> None:
        await self.close()
