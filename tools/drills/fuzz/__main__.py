"""Random requests, generated from the OpenAPI documents of all services on Postgres, for ten minutes.

Half of them go to services that require a key. Afterwards the run must detect routes with flaws.
"""

from __future__ import annotations

import os
import sys
import tempfile
import time
from argparse import ArgumentParser, Namespace
from pathlib import Path
from random import SystemRandom

import httpx

from loom.wire.scopes import Scope
from loom_servicekit.access.judge import Allowance, Caller
from loom_servicekit.access.keys import new_key
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.doubles.webhooks import WEBHOOKS
from tests.fixtures.postgres import running_postgres
from tests.fixtures.serving import serve_app
from tools.drills.fuzz.course import draw_allowed, draw_forbidden
from tools.drills.fuzz.flawed import flawed_app
from tools.drills.fuzz.tally import Tally

EXAMPLES, FORBIDDEN = 20, 5  # for each operation in a round


def main() -> int:
    """Return 0 if the services match their documents and the flawed routes were detected."""
    options = _options()
    print(f"seed {options.seed}", flush=True)
    tally = Tally()
    with tempfile.TemporaryDirectory() as folder, running_postgres() as postgres:
        database = postgres.database_url("postgres")
        for access in ({}, _access(Path(folder))):
            settings = {"LOOM_ARCHIVE": "archive", "LOOM_WEBHOOKS": WEBHOOKS, **access}
            with loom_dev(Path(folder), "--port", "0", "--postgres", database, **settings) as (_, announced):
                _run(announced["url"], tally, options)
    for line in tally.lines:
        print(line)
    print(tally)
    return 0 if tally.clean and _detects_flaws() else 1


def _access(folder: Path) -> dict[str, str]:
    """Create a key with all rights and use it from now on. Return the services' settings for it."""
    text, key = new_key(Caller("fuzz", (Allowance(Scope(-1)),), rate=1_000_000))
    (folder / "keys").write_text(f"{key}\n")
    os.environ["LOOM_API_KEY"] = text
    return {"LOOM_ACCESS_KEYS": str(folder / "keys")}


def _run(url: str, tally: Tally, options: Namespace) -> None:
    document = httpx.get(f"{url}/openapi.json", timeout=60).json()
    until = time.monotonic() + options.minutes * 30
    number = options.seed
    while time.monotonic() < until:
        draw_allowed(url, document, tally, examples=EXAMPLES, number=number)
        draw_forbidden(url, document, tally, examples=FORBIDDEN, number=number)
        number += 1


def _detects_flaws() -> bool:
    tally = Tally()
    with serve_app(flawed_app()) as url:
        document = httpx.get(f"{url}/openapi.json", timeout=60).json()
        draw_allowed(url, document, tally, examples=1, number=1)
        draw_forbidden(url, document, tally, examples=1, number=1)
    kinds = (tally.faults, tally.undocumented, tally.refused, tally.taken, tally.without_success)
    noticed = all(kinds)
    print(
        "negative control: the flawed routes were detected"
        if noticed
        else f"NEGATIVE CONTROL FAILED: not every flawed route was detected: {tally}"
    )
    return noticed


def _options() -> Namespace:
    parser = ArgumentParser(prog="fuzz", description="Send random requests to all services, and check the responses.")
    parser.add_argument(
        "--seed", type=int, default=SystemRandom().randrange(10**6), help="repeat the requests of this seed"
    )
    parser.add_argument("--minutes", type=float, default=10, help="length of the run (default: 10)")
    return parser.parse_args()


if __name__ == "__main__":
    sys.exit(main())
