"""`loom limit`, `loom queues pause`, and the options `--group` and `--priority`."""

import pytest


async def test_set_merges_numbers_and_unset_removes_them(shell):
    """A queue without workers may be a typing error, so it gets a warning."""
    await shell("limit", "set", "default", "acme/eu", "--running", "5")
    merged = await shell("limit", "set", "default", "acme/eu", "--weight", "3")
    listed = await shell("limit")
    unset = await shell("limit", "unset", "default", "acme/eu")

    assert listed.out.splitlines()[1].split()[:5] == ["default", "acme/eu", "5", "-", "3"]
    assert unset.out == "the group acme/eu of the queue default has no limits of an operator\n"
    assert "no worker has polled the queue default" in merged.err
    assert (await shell("limit", "list", "--json")).document["items"] == []


async def test_why_names_the_limit_and_the_command_that_raises_it(shell):
    """The execution has the group and the priority of its start."""
    await shell("limit", "set", "default", "*", "--open", "0")
    await shell("start", "export", "--id", "e-1", "--group", "acme", "--priority", "-3")

    why = await shell("why", "e-1")
    shown = [line.split() for line in (await shell("show", "e-1")).out.splitlines()]

    assert 'the group "acme" has a limit of 0 open executions' in why.out
    assert "loom limit set default acme --open N" in why.out
    assert ["group", "acme"] in shown
    assert ["priority", "-3"] in shown


async def test_a_paused_queue_is_listed_until_it_is_resumed(shell):
    """Its executions count as limited."""
    await shell("start", "export", "--id", "e-1")
    await shell("queues", "pause", "default")

    paused, why = await shell("queues"), await shell("why", "e-1")
    await shell("queues", "resume", "default")
    resumed = await shell("queues")

    assert paused.out.splitlines()[1].split()[:6] == ["default", "default", "0", "-", "1", "paused"]
    assert "loom queues resume default" in why.out
    assert resumed.out.splitlines()[1].split()[2] == "1"


@pytest.mark.parametrize(
    ("words", "remedy"),
    [
        ("limit set default app.py README.md --running 1", "'*' in quotes"),
        pytest.param(
            "limit set default --running 1",
            "write `loom limit set QUEUE GROUP`",
            id="limit set default --running 1-needs a queue and a group",
        ),
        ("limit set default acme", "needs a number"),
        pytest.param(
            "limit unset default acme --open 1",
            "doesn't take --open, which is for `loom limit set`",
            id="limit unset default acme --open 1-takes no number",
        ),
        pytest.param("queues pause", "write `loom queues pause QUEUE`", id="queues pause-needs a queue"),
        ("send e-1 go --priority 0", "add --start"),
    ],
)
async def test_mistakes_name_their_fix(shell, words, remedy):
    """No limit is set."""
    refused = await shell(*words.split())

    assert (refused.exit != 0, remedy in refused.err) == (True, True)
    assert (await shell("limit", "--json")).document["items"] == []
