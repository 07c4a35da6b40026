"""`client.search`: the search of inputs, with and without a codec."""

from dataclasses import replace

import pytest

import loom
from loom.client import inputs
from loom.errors import Invalid
from loom.kernel.inputs import queries
from loom.kernel.model.raw_json import RawJson
from loom.stores.memory import MemoryEventStore
from tests.fixtures.doubles.store_stub import StoreStub

ADA = "Ada@example.com"


class Mirror:
    """A codec that can't decode what it has got from a forgotten customer."""

    def encode(self, data):
        return data[::-1]

    def decode(self, data):
        if b"forgotten" in data[::-1]:
            raise KeyError("no key")
        return data[::-1]


@pytest.fixture(params=[None, Mirror()], ids=["plain", "coded"])
def client(request):
    """Return a client for which the store searches, or one that searches itself."""
    return loom.Client(MemoryEventStore(), codec=request.param)


async def start(client, **inputs):
    """Start an execution for each id, with this argument."""
    for id, input in inputs.items():
        await client.start(loom.workflow_ref("order").options(id=id), input)


def list_ids(search):
    """Return the ids of the matches."""
    return [head.execution_id for head in search.items]


async def test_a_search_ends_at_its_limit_and_goes_on_there(client):
    """The next search skips no execution."""
    await start(client, a={"to": ADA}, b="bob", c=[ADA], d="bob", e=ADA.upper())

    first = await client.search("ada@", limit=2)
    rest = await client.search("ada@", limit=2, cursor=first.cursor)

    assert list_ids(first) == ["e", "c"]
    assert first.searched == 3
    assert first.oldest_at == (await client.get("c")).created_at
    assert list_ids(rest) == ["a"]
    assert rest.searched == 2
    assert rest.cursor is None


async def test_a_search_without_a_match_gives_up_and_goes_on(client, monkeypatch):
    """The calls of one search are limited."""
    monkeypatch.setattr(queries, "SEARCHED_MAX", 1)
    monkeypatch.setattr(inputs, "PAGE_MAX", 1)
    await start(client, old=ADA, **{f"o{number}": "bob" for number in range(inputs.CALLS_MAX)})

    first = await client.search(ADA)

    assert list_ids(first) == []
    assert first.searched == inputs.CALLS_MAX
    assert list_ids(await client.search(ADA, cursor=first.cursor)) == ["old"]


async def test_a_large_input_is_counted_but_data_that_looks_like_a_marker_is_searched(client):
    """The large input has the text, too."""
    await start(client, large=[ADA, "x" * 300_000], alike={"loom.value": ADA})

    search = await client.search(ADA)

    assert list_ids(search) == ["alike"]
    assert search.large == 1


async def test_with_a_codec_the_store_never_gets_the_text():
    """An input that the codec can't decode is counted. A plain one, as of a webhook, is searched."""
    store, texts = MemoryEventStore(), []

    async def search_inputs(call):
        texts.append(call.text)
        return await store.ask(call)

    client = loom.Client(StoreStub(store, search_inputs=search_inputs), codec=Mirror())
    await start(client, coded=ADA, erased=[ADA, "forgotten"])
    await start(loom.Client(store), plain=ADA)

    search = await client.search(ADA)

    assert list_ids(search) == ["plain", "coded"]
    assert search.coded == 1
    assert texts == [None]
    assert (await loom.Client(store).search(ADA)).coded == 2


async def test_a_damaged_start_ends_no_search(client):
    """Older executions are still found."""
    await start(client, sound=ADA, damaged=ADA)
    log = client.store.rows.log[(await client.get("damaged")).row_id]
    log[0] = replace(log[0], payload=RawJson('{"input":["Ada'))

    assert list_ids(await client.search(ADA)) == ["sound"]


@pytest.mark.parametrize("text", ["", "x" * 256])
async def test_an_empty_or_long_text_is_refused(client, text):
    """A client with a codec has the store's limits."""
    with pytest.raises(Invalid, match="the text of a search must be 1 to 255 characters"):
        await client.search(text)
