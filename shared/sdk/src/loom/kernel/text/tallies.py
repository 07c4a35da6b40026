"""Tallies in words."""

from __future__ import annotations

from loom.kernel.model.tallies import Tally

OWN_CODE = "the item's own code"
UNCERTAIN = "some of these items may have caught their failure: only the end of a run records which items have failed"
IF_RECOVERED = "If that work has recovered the items, dismiss them instead"
RERUN_ADVICE = (
    "Remove the cause, and rerun the execution. Only the failed items run again, after a preview. "
    f"Check the work that has followed the failures. {IF_RECOVERED}. If it has reversed a step, as a refund "
    "reverses a charge, name that step with --undone, or it won't run again. If a child did that, first rerun the "
    "child, which the preview names."
)
NEW_WORK_ADVICE = (
    "To leave the finished items alone, put the change under ctx.patched, deploy, and resume with --keep. "
    "If failed items have begun the new work, deploy code that skips it only for the finished items. "
    "With --repeat, the finished items get the new work, too."
)


def format_failed(tally: Tally) -> str:
    """Count the failed items: `10 of 200 items failed`."""
    dismissed = " (dismissed)" if tally.is_dismissed else ""
    return f"{tally.failed:,} of {_format_total(tally)} failed{dismissed}"


def format_tally(tally: Tally) -> str:
    """Count the items in each state: `120 of about 200 items done, 3 failed, 10 running`."""
    running = f", {tally.running:,} running" if tally.running else ""
    return f"{tally.done:,} of {_format_total(tally)} done, {tally.failed:,} failed{running}"


def format_causes(tally: Tally) -> str:
    """Name the causes: `parse: KeyError (7), fetch: TimeoutError (3)`."""
    return ", ".join(f"{cause} ({count:,})" for cause, count in list_causes(tally))


def list_causes(tally: Tally) -> list[tuple[str, int]]:
    """Return each cause with its number of items. The numbers add up to all failed items."""
    named = [(f"{cause.step}: {cause.error}", cause.count) for cause in tally.causes]
    others = tally.failed - sum(count for _, count in named)
    return [*named, ("other causes", others)] if others > 0 else named


def _format_total(tally: Tally) -> str:
    return f"{'about ' if tally.is_estimate else ''}{tally.total:,} item{'s' if tally.total != 1 else ''}"
