"""The rule by which a drill passes."""

from collections import Counter

import pytest

from tools.drills.findings import SHOWN, Findings


@pytest.mark.parametrize(
    ("kills", "violations", "printed", "holds"),
    [
        (2, [], "kills 2 · violations 0", True),
        (2, ["a row is lost"], "a row is lost\nkills 2 · violations 1", False),
        (0, [], "never happened: kills\nkills 0 · violations 0", False),
        (-1, [], "never happened: kills\nkills -1 · violations 0", False),
    ],
)
def test_a_drill_passes_with_its_faults_and_without_a_violation(kills, violations, printed, holds):
    """A drill whose faults never happened proves nothing."""
    findings = Findings(("kills",), Counter(kills=kills), violations)

    assert (str(findings), findings.holds) == (printed, holds)


def test_violations_beyond_the_first_are_only_counted():
    """The summary still has the whole number."""
    findings = Findings((), violations=["lost"] * 500)

    assert str(findings).splitlines() == ["lost"] * SHOWN + ["violations 500"]
