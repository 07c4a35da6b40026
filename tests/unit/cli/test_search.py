"""`loom list --search`."""

import re

import pytest

import loom

CODEC = """
class Mirror:
    def encode(self, data):
        return data[::-1]

    decode = encode

codec = Mirror()
"""


def list_ids(printed):
    """Return the ids in the table."""
    return re.findall(r"^order-\d", printed.out, re.MULTILINE)


async def test_a_search_says_how_far_it_has_looked_and_how_to_go_on(shell):
    """The filters work beside the text."""
    for number, to in enumerate(["ada@example.com", "bob@example.com", "Ada@example.com"]):
        await shell.start(f"order-{number}", [{"to": to}])
    await shell.claim("order-0")

    first = await shell("list", "--search", "ADA@", "--limit", "1")
    rest = await shell("list", "--search", "ADA@", "--cursor", re.search(r"--cursor (\d+)", first.err)[1])

    assert list_ids(first) == ["order-2"]
    assert first.err.startswith("searched 1 execution, back to 20")
    assert list_ids(rest) == ["order-0"]
    assert rest.err == "searched 2 executions, and no older one is left\n"
    assert list_ids(await shell("list", "--search", "ada", "--status", "running")) == ["order-0"]
    assert list_ids(await shell("list", "--search", "ada", "--status", "runnable")) == []
    assert (await shell("list", "--search", "ada", "--json")).document["searched"] == 3


async def test_coded_inputs_need_the_codec(shell, tmp_path):
    """The command says which option reads them."""
    (tmp_path / "mirrored.py").write_text(CODEC)
    exec(CODEC, names := {})
    await loom.Client(shell.store, codec=names["codec"]).start(loom.workflow_ref("order").options(id="order-1"), "Ada")

    without = await shell("list", "--search", "ada")
    decoded = await shell("list", "--search", "ada", "--codec", f"{tmp_path}/mirrored.py:codec")

    assert list_ids(without) == []
    assert "skipped 1 coded input\nto search the coded inputs, pass your workers' codec as --codec" in without.err
    assert list_ids(decoded) == ["order-1"]


@pytest.mark.parametrize("words", [("--cursor", "7"), ("--search", "ada", "--counts"), ("--search", "")])
async def test_options_that_would_be_ignored_are_refused(shell, words):
    """A list without its search would look like matches."""
    assert (await shell("list", *words)).err.startswith("loom: invalid")
