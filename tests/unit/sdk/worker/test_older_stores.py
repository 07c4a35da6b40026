"""A new worker beside an older event store, which rejects every field that it doesn't know."""

import json

from loom.kernel import calls as c
from loom.kernel.model.gates import FEATURES, REPLAY_5
from loom.wire.codec import body_of
from loom.wire.paths import PATHS
from tests.fixtures.doubles.store_stub import StoreStub
from tests.fixtures.sdk.virtually import virtually
from tools.bench.warm.workflows import asyncio_gather, nap

NEWER = {"tails_from", "begun", "ceased", "take_outcomes", "events", "cancelled"}


@virtually
async def test_no_request_has_a_newer_field_while_the_gate_is_off(env):
    """I56: not even with its default. A rejected park would fail the execution."""
    paths, sent = {path.call: path for path in PATHS}, set()

    async def note(call):
        sent.update(json.loads(body_of(paths[type(call)], call)))
        return await env.memory.ask(call)

    async def refuse(call: c.ReadOutcomes):
        raise AssertionError("an older store has no such route")

    env.memory.rows.features_on = tuple(set(FEATURES) - {REPLAY_5})
    store = StoreStub(env.memory, claim_runnable=note, park=note, start_children=note, read_outcomes=refuse)
    env.work(asyncio_gather, nap, store=store)

    assert await (await env.client.start(asyncio_gather, [1] * 20)).result() == [1] * 20
    assert sent > {"waits", "children", "workflows"}
    assert sent.isdisjoint(NEWER)
