"""Try every route without access, and again with access control off, which must be noticed. Then let people sign in."""

from __future__ import annotations

import asyncio
import re
import sys
import tempfile
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import httpx

from loom.client.event_store import HttpEventStore
from loom.ids import Namespace
from loom_conformance import Subject
from loom_conformance.harness import Harness
from loom_servicekit.access.judge import Allowance
from tests.fixtures.serving import serve_app
from tools.drills.access import login, people
from tools.drills.access.examples import OWN
from tools.drills.access.matrix import ALL, Keys, access_of, ask_everywhere, contents_of, running_services
from tools.drills.findings import Claim, Findings


def main() -> int:
    """Return 0 if every request was refused and changed nothing, and if the control was noticed."""
    closed, open_ = _ask(dev=False), _ask(dev=True)
    holes, cells = len(open_.violations), open_.counts["cells"]
    print(closed, f"negative control, with access control off: cells {cells} · violations {holes}", sep="\n")
    claims = asyncio.run(_try_people()) + asyncio.run(_try_login())
    broken = [str(claim) for claim in claims if not claim.holds]
    print(*broken, f"people, also behind oauth2-proxy: checks {len(claims)} · violations {len(broken)}", sep="\n")
    return int(not closed.holds or holes < cells or bool(broken))


async def _try_people() -> list[Claim]:
    async with (
        _serve(people.SETTINGS) as (folder, url, harness),
        httpx.AsyncClient(base_url=url, trust_env=False) as http,
    ):
        claims = await people.check_people(http, harness)
        rows = contents_of(folder)
        named = {row.split('"')[1] for row in rows if re.search("['\"](Ada|Bob)['\"]", row)}
        return [
            *claims,
            people.expect("rows with a token's group", [row for row in rows if "all-staff" in row], []),
            people.expect("tables with readable names", named, {"events", "inbox"}),
        ]


async def _try_login() -> list[Claim]:
    with serve_app(login.make_issuer()) as issuer:
        async with _serve(login.read_settings(issuer)) as (folder, upstream, harness):
            with login.running_proxy(folder, issuer, upstream) as url:
                return [claim async for claim in login.check_login(url, harness)]


@asynccontextmanager
async def _serve(settings: dict[str, str]) -> AsyncIterator[tuple[Path, str, Harness]]:
    """Yield the folder and the URL of running services, and a harness with every scope."""
    with tempfile.TemporaryDirectory(prefix="loom-access-") as name:
        keys = Keys(folder := Path(name))
        key = keys.make(Allowance(ALL))
        with running_services(folder, **access_of(folder, keys) | settings) as urls:
            async with HttpEventStore(urls["event-store"], key=key) as store:
                harness = Harness(Subject("served", store), "people")
                harness.namespace = Namespace(OWN)
                yield folder, urls["event-store"], harness


def _ask(*, dev: bool) -> Findings:
    with tempfile.TemporaryDirectory(prefix="loom-access-") as folder:
        return ask_everywhere(Path(folder), dev=dev)


if __name__ == "__main__":
    sys.exit(main())
