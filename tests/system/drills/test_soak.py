from __future__ import annotations

import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path

import pytest

from loom.ids import Namespace
from loom.kernel.calls import ListExecutions
from loom.kernel.model.heads import LIVE
from loom.kernel.rules import leases
from loom.stores.event_store import EventStore
from loom.stores.memory import MemoryEventStore
from loom.stores.surfaces import SURFACES, Surface
from loom_cli.commands.soak import open_store
from loom_conformance.soak import LONG, SHORT, run_soak
from tests.fixtures.cli.processes import loom_dev
from tests.fixtures.cli.shell import Shell
from tests.fixtures.mutants.mutant import always_false
from tests.fixtures.mutants.patches import patch_function
from tools.drills.soak.stores import open_and_die, serve_memory


@pytest.mark.exhaustive
async def test_lost_owners_change_nothing(tmp_path: Path) -> None:
    """I21, I23, I62: `loom soak` holds on a SQLite file behind a server, beside all other services. It leaves no
    execution that waits for a worker.
    """
    with loom_dev(tmp_path) as (_, announced):
        result = await Shell()("soak", "--short", "--writers", "2", "--url", announced["url"])
        async with open_store(announced["url"]) as store:
            left = await store.ask(ListExecutions(namespace=Namespace("conformance"), statuses=tuple(LIVE)))

    assert result.exit == 0, result.out + result.err
    assert result.out.splitlines()[-1].endswith("violations 0")
    assert left.items == ()


async def test_two_owners_at_once_are_detected() -> None:
    """Negative control for I24: if a claim ignores a live lease, an owner loses its execution too early.

    The soak ends at the first violation. On a busy machine few writes return within a lease, so a short soak can meet
    its quorum before that.
    """
    with patch_function("is_leased", always_false, leases)(), serve_memory() as url:
        findings = await run_soak(partial(open_store, url), writers=2, quorum=LONG)

    assert "stale instead of accepted, for the held credential" in findings.violations[0]


@asynccontextmanager
async def open_with_unknown_surface() -> AsyncIterator[EventStore]:
    """Open a store that offers one more surface than the soak knows."""

    class Newer(MemoryEventStore):
        async def read_surfaces(self) -> tuple[Surface, ...]:
            return *SURFACES, Surface(name="drafts", call="put_draft")

    yield Newer()


async def test_a_surface_that_the_soak_does_not_know_fails_it() -> None:
    """Otherwise a new surface would be missing in every soak without anybody noticing."""
    findings = await run_soak(open_with_unknown_surface, quorum=SHORT)

    assert findings.violations == ["drafts: the soak doesn't know this surface"]


async def test_a_writer_that_dies_fails_the_soak() -> None:
    """Its late writes would be missing, so the result would prove nothing."""
    findings = await run_soak(partial(open_and_die, os.getpid()), writers=1, quorum=SHORT)

    assert findings.violations == ["a writer exited with -9"]


async def test_a_soak_that_misses_its_quorum_does_not_hold() -> None:
    """A server that is too slow for the quorum proves nothing."""
    with serve_memory() as url:
        findings = await run_soak(partial(open_store, url), writers=1, quorum=SHORT, limit_s=0)

    assert findings.violations == []
    assert "takeovers 0 of 10" in findings.missing
    assert not findings.holds
