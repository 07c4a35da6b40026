from tests.conformance.counting import STORES, closing_line, count_cases, list_short

ITEMS = [
    f"tests/conformance/test_{store.replace('-', '_')}.py::test_the_contract_holds[a/{n}]"
    for store in STORES
    for n in (1, 2)
]


def test_cases_are_counted_by_implementation() -> None:
    """The summary counts the passed cases of each implementation and ignores other tests."""
    counts = count_cases([*ITEMS, "tests/repo/test_locks.py::test_the_contract_holds"])

    assert closing_line(counts) == "cases: " + " · ".join(f"{store} 2" for store in STORES)
    assert list_short(counts) == []


def test_implementation_with_fewer_cases_is_reported() -> None:
    """An implementation that passed fewer cases than another is reported. One that didn't run is not."""
    counts = count_cases(ITEMS[:3] + ITEMS[4:6])

    assert list_short(counts) == ["sqlite"]
    assert closing_line(counts).endswith("; too few: sqlite")
