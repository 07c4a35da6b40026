"""Runs the contract under pytest, one test per case. Only this module needs pytest."""

from __future__ import annotations

import pytest

from loom_conformance import Case, Subject, list_cases, run_case

each_case = pytest.mark.parametrize("case", list_cases(), ids=lambda case: case.id)
"""Decorator that runs a test once for each case of the contract, passed as the argument `case`."""


async def assert_passes(case: Case, subject: Subject) -> None:
    """Run the case and fail the test unless the case passes. A case that is not reachable fails, too."""
    outcome = await run_case(case, subject)
    if not outcome.passed:
        pytest.fail(f"{case.id}: {case.title}\n{outcome.why}", pytrace=False)
