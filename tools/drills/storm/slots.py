"""The groups of a storm. Some parents have one with a limit, which their children inherit."""

from __future__ import annotations

from dataclasses import dataclass

from loom.client.event_store import HttpEventStore
from loom.ids import Namespace
from loom.kernel import calls as c
from tools.drills.interleavings.tables import Tables
from tools.drills.limits.peaks import find_peaks, list_ownerships, list_taken_slots
from tools.drills.storm.gauges import NAMESPACE

GROUPS = ("tenant-a", "tenant-b")
EVERY = 8  # parents, of which each group gets one
RUNNING = 3  # fewer than the children of one parent


def choose_group(parent: int) -> str | None:
    """Return the group of the parent with this number, or None."""
    return GROUPS[parent % EVERY] if parent % EVERY < len(GROUPS) else None


async def set_limits(url: str) -> None:
    """Give every group its limit."""
    async with HttpEventStore(url) as store:
        await store.ask(c.SetLimit(namespace=Namespace(NAMESPACE), queue="default", group="*", running=RUNNING))


@dataclass(frozen=True, slots=True)
class Slots:
    """`peaks`: the most owners that each group had at once. `taken`: executions that have a slot after the storm."""

    peaks: dict[str, int]
    taken: list[str]

    @classmethod
    def of(cls, tables: Tables) -> Slots:
        """Read them from the rows at the end of a storm."""
        return cls(find_peaks(list_ownerships(tables)), list_taken_slots(tables))

    @property
    def holds(self) -> bool:
        """Was the limit reached but never exceeded, and is every slot free?"""
        return max(self.peaks.values(), default=0) == RUNNING and not self.taken

    def __str__(self) -> str:
        peaks = ", ".join(f"{group} {peak} of {RUNNING}" for group, peak in self.peaks.items())
        return f"at most {peaks or 'nothing'}; slots still taken: {', '.join(self.taken[:5]) or 'none'}"
