"""The step and the children that the reader has opened. They are in the address, so live updates keep them."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from urllib.parse import urlencode

from htpy import Element, a

from loom.client.conversations import DEPTH_MAX
from loom.errors import NotFound
from loom.ids import ExecutionId
from loom.kernel.explain.timeline.present import is_child_of
from loom.kernel.explain.timeline.rows import Row
from loom_event_store.console.execution.frame import read_number
from loom_event_store.console.folded_logs import Reading
from loom_event_store.console.visit import Visit

OPEN_MAX = 12  # children at a time; a further one closes the first

Path = tuple[int, ...]
"""The sequences that lead to a row. `7-3` begins with event 3 of the child that event 7 has started."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """`readings`: the execution, and those that the paths lead through. None stands for one that is deleted."""

    address: str
    query: Mapping[str, str]
    step: Path
    opened: tuple[Path, ...]
    readings: dict[Path, Reading | None]

    def locate(self, path: Path) -> tuple[Row, Reading] | None:
        """Return the row with its execution. A park may begin several rows, of which this is the first."""
        if not path or (reading := self.readings.get(path[:-1])) is None:
            return None
        return next(((row, reading) for row in reading.rows if row.seq == path[-1]), None)

    def change(self, **changes: str) -> str:
        """Return the page's address with these members in its query. Empty ones are left out."""
        query = {name: text for name, text in {**self.query, **changes}.items() if text}
        return self.address + (f"?{urlencode(query, safe=',', errors='replace')}" if query else "")

    def link_to_panel(self, path: Path, address: str, **attributes: str) -> Element:
        """Return a link that opens a row's panel. In a new tab, or without scripts, it leads to `address`."""
        name = format_path(path)
        return a(
            href=address,
            data_view=self.change(step=name),
            data_focus=".panel",
            data_step=name,
            aria_current="true" if path == self.step else None,
            **attributes,
        )

    def toggle(self, path: Path) -> str:
        """Return the address at which this child is open if it is closed now, and the other way round."""
        others = [each for each in self.opened if each[: len(path)] != path]
        if path not in self.opened:
            others = [*sorted(others, key=lambda each: each == path[: len(each)]), path]  # its ancestors must stay
        return self.change(open=",".join(map(format_path, others[-OPEN_MAX:])))


async def read_choices(visit: Visit, reading: Reading) -> Choices:
    """Return the choices in the query, with the children that they need. Paths that lead nowhere are ignored."""
    step = _parse_path(visit.query.get("step", ""))
    opened = tuple(filter(None, map(_parse_path, visit.query.get("open", "").split(",")[-OPEN_MAX:])))
    address = visit.address.partition("?")[0]
    choices = Choices(address=address, query=visit.query, step=step, opened=opened, readings={(): reading})
    for path in sorted({*opened, *(step[:length] for length in range(1, len(step)))}):
        if (found := choices.locate(path)) and found[0].child:
            choices.readings[path] = None
            with suppress(NotFound):
                child = await read_child(visit, found[0])
                choices.readings[path] = child if is_child_of(child.head, found[0]) else None
    return choices


async def read_child(visit: Visit, row: Row) -> Reading:
    """Return the row's child. The updates of a page don't read one again that has completed. Raises NotFound."""
    ended: dict[Row, Reading] = visit.kept.setdefault("children", {})
    child = ended.get(row) or await visit.logs.read(visit.store, visit.namespace, ExecutionId(row.child or ""))
    if row.state == child.head.status == "completed" and len(row.seqs) > 1:  # the log has its outcome
        ended[row] = child
    return child


def format_path(path: Path) -> str:
    """Return the path for an address or an id."""
    return "-".join(map(str, path))


def _parse_path(text: str) -> Path:
    path = tuple(read_number(part, 0) for part in text.split("-", DEPTH_MAX))
    return path if all(path) else ()
