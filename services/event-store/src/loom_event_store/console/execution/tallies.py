"""The items of a batch: a progress bar, and the failures by cause."""

from __future__ import annotations

from htpy import Node, p, rect, svg, td, tr

from loom.kernel.model.tallies import Tally
from loom.kernel.text.tallies import format_tally, list_causes
from loom_servicekit.pages.parts import show_card, show_table


def show_tally(tally: Tally | None) -> Node:
    """Return the card, or None for an execution that is no batch."""
    if tally is None or not tally.total:
        return None
    rows = [tr[td[cause], td(".number")[f"{count:,}"]] for cause, count in list_causes(tally)]
    causes = rows and show_table("Failed items", ("Cause", ">Failed items"), rows)
    return show_card("Items", _show_bar(tally), p[format_tally(tally)], causes, id="items")


def _show_bar(tally: Tally) -> Node:
    """Draw the longest bar first, so that each shorter one covers its beginning."""
    ended = tally.done + tally.failed
    ends = {"going": ended + tally.running, "bad": ended, "good": tally.done}
    return svg(
        ".tally", role="progressbar", aria_label="Ended items", aria_valuenow=str(ended), aria_valuemax=tally.total
    )[[rect(class_=f"tone-{tone}", width=f"{end / tally.total:.2%}", height="100%") for tone, end in ends.items()]]
