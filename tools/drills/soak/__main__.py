"""Competing processes on every store, and then on stores without one of their fences.

The first runs must find no violation, the others must find one.
"""

from __future__ import annotations

import asyncio
import sys
import tempfile
from argparse import ArgumentParser
from functools import partial
from pathlib import Path

from loom_cli.commands.soak import open_store
from loom_conformance.soak import LONG, SHORT, Quorum, run_soak
from tests.fixtures.mutants.contract import GUARDED_CALLS, make_unfenced
from tools.drills.soak.stores import open_stores, serve_memory

WRITERS = (1, 3, 5)
SHOWN = 5


def main() -> int:
    """Return 0 if every store held and every missing fence was detected, else 1."""
    parser = ArgumentParser(prog="soak", description="Let processes compete for an execution on every store.")
    parser.add_argument("--short", action="store_true", help="stop after a tenth of the writes")
    quorum = SHORT if parser.parse_args().short else LONG
    held = asyncio.run(soak_stores(quorum))
    detected = [detect_missing_fence(surface) for surface in GUARDED_CALLS]
    print(f"negative controls: {sum(detected)} of {len(detected)} missing fences detected")
    return 0 if held and all(detected) else 1


async def soak_stores(quorum: Quorum) -> bool:
    """Run a soak on each store with each number of writers. Return whether all held."""
    held = True
    with tempfile.TemporaryDirectory() as folder:
        async with open_stores(Path(folder)) as urls:
            for name, url in urls.items():
                for writers in WRITERS:
                    findings = await run_soak(partial(open_store, url), writers=writers, quorum=quorum)
                    print(f"{name:13} {findings.line}", flush=True)
                    for problem in (*findings.violations[:SHOWN], *findings.missing):
                        print(f"  {problem}", flush=True)
                    held = held and findings.holds
    return held


def detect_missing_fence(surface: str) -> bool:
    """Run a soak on a store that accepts any credential on this surface. Return whether the soak names the surface."""
    with make_unfenced(surface).swap(), serve_memory() as url:
        findings = asyncio.run(run_soak(partial(open_store, url), writers=2, quorum=SHORT))
    detected = any(violation.startswith(f"{surface}: ") for violation in findings.violations)
    print(f"{surface} without its fence: {next(iter(findings.violations), 'NOT DETECTED')}", flush=True)
    return detected


if __name__ == "__main__":
    sys.exit(main())
