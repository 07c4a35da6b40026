"""The checks of one namespace after a split."""

from __future__ import annotations

import hashlib
import json
from collections.abc import AsyncIterator
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

import zstandard

from loom.client.audit import audit_pages
from loom.client.event_store import HttpEventStore
from tests.fixtures.shards import fetch
from tests.fixtures.stack import Stack
from tools.drills.limits.peaks import find_peaks
from tools.drills.shards.ground import Ground
from tools.drills.shards.load import LIMIT, TICK_S, Load

LOST = "acknowledged starts are lost"

_IDS = "SELECT execution_id FROM event_store.heads WHERE namespace = $1"
_COPIES = """
SELECT manifest FROM event_store.heads LEFT JOIN retention.archives USING (incarnation)
 WHERE heads.namespace = $1 AND status = 'deleted'
"""
_UNFINISHED = f"{_IDS} AND workflow <> 'probe' AND (status <> 'deleted' OR final_status <> 'completed')"


class Verdict(NamedTuple):
    """The result of one check."""

    holds: bool
    text: str


async def list_unfinished(load: Load, owner: Stack) -> list[str]:
    """Return the executions that haven't both completed and been deleted by retention."""
    return list(await fetch(owner.owner_url, _UNFINISHED, load.namespace))


async def judge(ground: Ground, load: Load, owner: Stack, other: Stack) -> AsyncIterator[Verdict]:
    """Compare the namespace's ledger with the databases and the archive, and audit its whole shard."""
    ledger, namespace = load.ledger, load.namespace
    lost = load.acknowledged - set(await fetch(owner.owner_url, _IDS, namespace))
    yield Verdict(not lost, f"{len(lost)} of {len(load.acknowledged)} {LOST}")
    delivered, unfinished = ledger.delivered, await list_unfinished(load, owner)
    yield Verdict(
        delivered == load.paid and len(ledger.spans) == len(delivered) and not unfinished,
        f"{len(delivered)} of {len(load.paid)} orders got their messages, with {ledger.attempts} attempts at their "
        f"step; unfinished: {' '.join(unfinished[:5]) or 'none'}",
    )
    peak = find_peaks(ledger.spans).get(namespace)
    yield Verdict(peak == LIMIT, f"at most {peak} steps ran at once under a limit of {LIMIT}")
    times = sorted(ledger.runs_by_time)
    twice = sum(len(runs) > 1 for runs in ledger.runs_by_time.values())
    gaps = sum(later - earlier != TICK_S for earlier, later in pairwise(times))
    yield Verdict(bool(times) and not twice + gaps, f"of {len(times)} times, {twice} fired twice; {gaps} gaps")
    copies = await fetch(owner.owner_url, _COPIES, namespace)
    whole = sum(bool(_read_copy(ground.archive, manifest)) for manifest in copies)
    yield Verdict(whole == len(copies) > 0, f"the archive has {whole} of {len(copies)} deleted executions")
    left = await fetch(other.owner_url, _IDS, namespace)
    yield Verdict(not left, f"the other shard has {len(left)} of its executions")
    async with HttpEventStore(owner.url, key=ground.key, own_shard=True) as store:
        pages = [page async for page in audit_pages(store, None, full=True)]
    audited, findings = sum(page.executions for page in pages), sum(len(page.findings) for page in pages)
    yield Verdict(audited > 0 and not findings, f"its shard's audit has {findings} findings in {audited} executions")


def _read_copy(archive: Path, manifest: str | None) -> bytes:
    """Return the lines of an archived execution. Empty if they are missing or damaged."""
    if manifest is None:
        return b""
    entry = json.loads(manifest)
    file = archive / entry["file"]
    frame = file.read_bytes()[entry["offset"] :][: entry["bytes"]] if file.exists() else b""
    return zstandard.decompress(frame) if hashlib.sha256(frame).hexdigest() == entry["sha256"] else b""


def describe_pause(load: Load, split_at: float) -> str:
    """Return the longest time between two acknowledged probes, which includes their interval."""
    gaps = [(later > split_at, later - earlier) for earlier, later in pairwise(load.probed_at)]
    before, since = (max(gap for is_later, gap in gaps if is_later == wanted) for wanted in (False, True))
    return f"writes paused for {since:.1f} s ({before:.1f} s before the split)"


async def describe_stalls(ground: Ground, load: Load, owner: Stack) -> str:
    """Return the longest times between two events of a log, with the kinds of these events."""
    gaps = []
    for manifest in await fetch(owner.owner_url, _COPIES, load.namespace):
        lines = map(json.loads, _read_copy(ground.archive, manifest).splitlines())
        for earlier, later in pairwise(line["event"] for line in lines if "event" in line):
            place = f"{json.loads(manifest)['execution_id']} from {earlier['kind']} to {later['kind']}"
            gaps.append((later["recorded_at"] - earlier["recorded_at"], place))
    return "; ".join(f"{ms / 1000:.1f} s in {place}" for ms, place in sorted(gaps, reverse=True)[:3])
