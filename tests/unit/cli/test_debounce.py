"""`loom start --debounce`, and what `loom why` and `loom show` print for its run."""


async def test_a_later_start_gives_the_waiting_run_its_arguments(shell):
    """The timeline has one row for all starts."""
    starts = [await shell("start", "reindex", word, "--id", "r", "--debounce", "30s") for word in ("a", "b", "c")]

    why, shown = await shell("why", "r"), await shell("show", "r")

    assert [each.err.splitlines()[0] for each in starts[:2]] == [
        "started r (pending)",
        "gave r these arguments (pending)",
    ]
    assert "r has waited 0ms for a worker" in why.out
    assert "r is debounced, and begins in " in why.out
    (row,) = (line for line in shown.out.splitlines() if "the last of" in line)
    assert ("the last of 3 starts" in row, 'input ["c"]' in row) == (True, True)


async def test_a_debounced_start_needs_an_id(shell):
    """A random one would make a run for each start."""
    refused = await shell("start", "reindex", "--debounce", "30s")

    assert (refused.exit, "needs an id" in refused.err) == (2, True)
