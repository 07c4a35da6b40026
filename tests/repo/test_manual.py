"""The manual's limits are true."""

import re

from loom.kernel.model.store_limits import Limits
from tests.fixtures.paths import ROOT

DOCS = ROOT / "docs"
SHIFTS = {"": 0, "KiB": 10, "MiB": 20}


def test_the_page_of_limits_has_the_defaults():
    """Each row with a setting is compared."""
    rows = re.findall(r"\| ([\d,]+) ?(\w*) \| `LOOM_LIMITS_(\w+)`", page := (DOCS / "limits.md").read_text("utf-8"))
    shown = {name.lower(): int(number.replace(",", "")) << SHIFTS[unit] for number, unit, name in rows}

    assert len(shown) == page.count("LOOM_LIMITS_")
    assert shown == {name: getattr(Limits(), name) for name in shown}
