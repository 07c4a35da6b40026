"""Requests of callers without access to every route of running services, and those that were not refused."""

from __future__ import annotations

import asyncio
import re
import sqlite3
import time
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass, replace
from pathlib import Path as Folder

import httpx

from loom.client.event_store import HttpEventStore
from loom.client.http.timers import READ, REDRIVE, RETIRE, SCHEDULE
from loom.kernel.calls import Start
from loom.retention.paths import PATHS as RETENTION
from loom.wire.codec import body_of, headers_of, url_of
from loom.wire.paths import PATHS, Path
from loom.wire.results import ENDS
from loom.wire.scopes import Scope, parse_scope
from loom_event_store.clients.routes import OPERATIONS
from loom_event_store.console.actions.routes import ALL as ACTIONS
from loom_event_store.console.buttons import ACTIONS as ACTIONS_AT
from loom_event_store.webhooks.route import TEMPLATE as WEBHOOK
from loom_event_store.webhooks.signatures import PROVIDERS
from loom_servicekit.access.gate import ANYWHERE, COOKIE, SCOPES
from loom_servicekit.access.judge import Allowance, Caller
from loom_servicekit.access.keys import new_key
from tests.fixtures.doubles.webhooks import WEBHOOKS, list_forgeries, sign
from tests.fixtures.ports import keepable_ports
from tests.fixtures.replicas import ROLES, Replica
from tests.fixtures.waiting import until
from tools.drills.access.examples import FOREIGN, OWN, calls_of, example
from tools.drills.access.identity import AUDIENCE, ISSUER, WRONG, jwks
from tools.drills.findings import Findings

ALL = Scope(-1)
TABLES = {(path.method, path.template): path for path in (*PATHS, ENDS, SCHEDULE, RETIRE, READ, REDRIVE, *RETENTION)}
OWN_BUSINESS = ("clock", "leader_leases", "nodes", "polls", "tallies", "tally_cursor")
"""Tables that services change all the time without a request."""


@dataclass(frozen=True, slots=True)
class Route:
    """One operation that a running service documents. `scope` None: it is open to everybody."""

    url: str
    method: str
    template: str
    scope: Scope | None
    anywhere: bool

    @property
    def path(self) -> Path | None:
        return TABLES.get((self.method, self.template))


@dataclass(frozen=True, slots=True)
class Cell:
    """A request that has to be refused, with the expected status."""

    route: Route
    who: str
    key: str
    expected: int
    request: httpx.Request


class Keys:
    """The file of keys that the services read, and the keys in it."""

    def __init__(self, folder: Folder) -> None:
        self.file = folder / "keys"
        self.file.touch()

    def make(self, allowance: Allowance, expires_at: int | None = None) -> str:
        """Add a key with this allowance to the file, and return its text."""
        text, key = new_key(Caller(f"the tester of {allowance}", (allowance,)), expires_at)
        with self.file.open("a") as file:
            file.write(f"{key}\n")
        return text


@dataclass(frozen=True, slots=True)
class Strangers:
    """Keys and tokens that no route accepts, and for each scope a key that has all others."""

    nobodies: Mapping[str, str]
    foreign: str
    own: str
    without: Mapping[Scope, str]

    @classmethod
    def among(cls, keys: Keys) -> Strangers:
        """Make their keys."""
        good = keys.make(Allowance(ALL))
        wrong = {f"token: {name}": made() for name, made in WRONG.items()}
        expired = keys.make(Allowance(ALL), expires_at=int(time.time()) - 1)
        nobodies = {
            "no key": "",
            "a wrong key": good[:-1] + ("a" if good[-1] != "a" else "b"),
            "an expired key": expired,
        }
        needed = {path.scope for path in (*TABLES.values(), *OPERATIONS, *(each.verb for each in ACTIONS))}
        without = {scope: keys.make(Allowance(ALL & ~scope)) for scope in needed}
        own, foreign = keys.make(Allowance(ALL, OWN)), keys.make(Allowance(ALL, FOREIGN))
        return cls({**nobodies, **wrong}, foreign, own, without)


@contextmanager
def running_services(folder: Folder, **environ: str) -> Iterator[dict[str, str]]:
    """Run the four services as processes on SQLite, without a broker. Yield their addresses by role."""
    ports = dict(zip(ROLES, keepable_ports(len(ROLES)), strict=True))
    urls = {role: f"http://127.0.0.1:{port}" for role, port in ports.items()}
    addresses = {f"LOOM_{role.upper().replace('-', '_')}_URL": urls[role] for role in ROLES if role != "supervisor"}
    with ExitStack() as opened:
        replicas = []
        for role in ROLES:
            environment = {**environ, **addresses, "LOOM_PORT": str(ports[role]), "LOOM_DATA": str(folder / role)}
            environment["LOOM_AUDIT_EVENTS_PER_S"] = "0"  # its rows would look like the effect of a request
            replica = Replica(name=role, log=folder / f"{role}.log", role=role, port=ports[role], environ=environment)
            replica.start()
            opened.callback(replica.kill)
            replicas.append(replica)
        for replica in replicas:
            replica.await_ready()
        yield urls


def access_of(folder: Folder, keys: Keys) -> dict[str, str]:
    """Return the services' settings for keys and tokens. Their own key is in the same file."""
    (folder / "jwks").write_text(jwks())
    return {
        "LOOM_ACCESS_KEYS": str(keys.file),
        "LOOM_ACCESS_JWKS": str(folder / "jwks"),
        "LOOM_ACCESS_ISSUER": ISSUER,
        "LOOM_ACCESS_AUDIENCE": AUDIENCE,
        "LOOM_API_KEY": keys.make(Allowance(Scope.READ | Scope.SERVE)),
    }


async def start_in_both(url: str, key: str) -> None:
    """Start an execution with the id that the requests name, in the callers' own namespace and in the foreign one."""
    async with HttpEventStore(url, key=key) as store:
        for namespace in (OWN, FOREIGN):
            await store.ask(replace(example(Start, ""), namespace=namespace))


async def await_first_sweep(url: str, key: str) -> None:
    """Wait until retention has swept once after its start, so that later changes come from requests."""
    async with httpx.AsyncClient(headers={"Authorization": f"Bearer {key}"}) as client:

        async def look() -> bool:
            return bool((await client.get(f"{url}/v1/sweeps")).raise_for_status().json()["items"])

        await until(look)


def routes_of(url: str) -> Iterator[Route]:
    """Yield the operations that the service at this address documents."""
    document = httpx.get(f"{url}/openapi.json", timeout=60, trust_env=False).json()
    for template, methods in document["paths"].items():
        for method, operation in methods.items():
            scope = parse_scope(",".join(operation[SCOPES])) if SCOPES in operation else None
            template_here = template.replace(":path}", "}")
            yield Route(url, method.upper(), template_here, scope, operation.get(ANYWHERE, False))


def routes_of_buttons(url: str) -> Iterator[Route]:
    """Yield the routes behind the console's buttons, which OpenAPI doesn't have."""
    for action in ACTIONS:
        template = f"/{ACTIONS_AT}/{{namespace}}/{action.verb.name}"
        yield Route(url, "GET", template, Scope.READ, anywhere=False)
        yield Route(url, "POST", template, action.verb.scope, anywhere=False)
        yield Route(url, "POST", f"{template}/commands", Scope.READ, anywhere=False)


def cells_of(route: Route, strangers: Strangers) -> Iterator[Cell]:
    """Yield requests of each caller without access to the route, and with a foreign execution in each place."""
    if route.scope is None:
        return
    requests = dict(_requests_of(route))
    for who, key in strangers.nobodies.items():
        yield Cell(route, who, key, 401, requests[""])
    yield Cell(route, "a key without the scope", strangers.without[route.scope], 403, requests[""])
    in_namespace = "{namespace}" in route.template
    if not route.anywhere:
        yield Cell(
            route, "a key of another namespace", strangers.foreign, 404 if in_namespace else 403, requests.pop("")
        )
        for place, request in requests.items():
            yield Cell(route, f"another namespace's {place}", strangers.own, 404 if in_namespace else 403, request)


def cells_of_webhooks(route: Route, key: str, *, are_signed: bool) -> Iterator[Cell]:
    """Yield deliveries without a valid signature, also with a `key` for everything.

    Signatures can't be turned off, so the negative control sends the same bodies with valid ones: `are_signed`.
    """
    body = b'{"id": "1"}'
    for provider in PROVIDERS:
        forgeries = [(who, "", headers) for who, headers in list_forgeries(provider, body).items()]
        for who, sent_key, headers in (*forgeries, ("a key without a signature", key, {})):
            url = route.url + route.template.format(webhook=provider)
            request = httpx.Request("POST", url, headers=sign(provider, body) if are_signed else headers, content=body)
            yield Cell(route, f"{provider}: {who}", sent_key, 401, request)


def _requests_of(route: Route) -> Iterator[tuple[str, httpx.Request]]:
    if route.path is None:
        address = re.sub(r"\{\w+\}", "a", route.template.replace("{namespace}", OWN))
        query = "?wait=0s" if address.startswith("/v1/namespaces/") else ""  # without access control, some would wait
        yield "", httpx.Request(route.method, route.url + address + query)
        return
    for place, call in calls_of(route.path.call):
        body, headers = body_of(route.path, call), headers_of(route.path, call)
        if body is not None:
            headers = {**headers, "Content-Type": "application/json"}
        yield place, httpx.Request(route.method, route.url + url_of(route.path, call), headers=headers, content=body)


def holes_in(cells: list[Cell]) -> list[str]:
    """Send the requests. Return a line for each that was not refused as expected."""
    holes = []
    with httpx.Client(trust_env=False, timeout=30) as client:
        for cell in cells:
            headers = {"Authorization": f"Bearer {cell.key}"} if cell.key else {}
            if cell.route.template.startswith("/console/"):
                headers = {"Cookie": f"{COOKIE}={cell.key}"}
            answer = client.send(_with(cell.request, headers))
            if answer.status_code != cell.expected:
                line = f"{answer.status_code} instead of {cell.expected}"
                holes.append(f"{cell.route.method} {cell.route.template}: {cell.who}: {line}")
    return holes


def _with(request: httpx.Request, headers: dict[str, str]) -> httpx.Request:
    return httpx.Request(request.method, request.url, headers={**request.headers, **headers}, content=request.content)


def contents_of(folder: Folder) -> set[str]:
    """Return every row of every service, except those that services write by themselves."""
    lines = set[str]()
    for file in sorted(folder.glob("*/*.db")):
        with closing(sqlite3.connect(file)) as connection:
            lines |= {line for line in connection.iterdump() if not _is_own_business(line)}
    return lines


def _is_own_business(line: str) -> bool:
    return any(line.startswith((f'INSERT INTO "{table}"', f"INSERT INTO {table}")) for table in OWN_BUSINESS)


def ask_everywhere(folder: Folder, *, dev: bool = False) -> Findings:
    """Try every route of four running services without access. `dev`: their access control is off."""
    keys = Keys(folder)
    strangers, tester = Strangers.among(keys), keys.make(Allowance(ALL))
    access = {"LOOM_DEV": "1"} if dev else access_of(folder, keys)
    with running_services(folder, LOOM_WEBHOOKS=WEBHOOKS, **access) as urls:
        asyncio.run(start_in_both(urls["event-store"], tester))
        asyncio.run(await_first_sweep(urls["retention"], tester))
        routes = [route for url in urls.values() for route in routes_of(url)]
        routes += routes_of_buttons(urls["event-store"])
        cells = [cell for route in routes for cell in cells_of(route, strangers)]
        (webhook,) = (route for route in routes if route.template == WEBHOOK)
        cells += cells_of_webhooks(webhook, tester, are_signed=dev)
        before = contents_of(folder)
        holes = holes_in(cells)
        holes += [f"a refused request changed {line[:200]}" for line in before ^ contents_of(folder)]
    return Findings(("cells",), Counter(routes=len(routes), cells=len(cells)), holes)
