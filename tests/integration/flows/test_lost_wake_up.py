"""The lost wake-up (H41): whichever commits second, the park or the child's end, must find the other."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import permutations, product
from typing import Any

import pytest

from loom.kernel import calls as c
from loom.kernel.model.hints import ExecutionParked
from tests.fixtures.cluster import Cluster, on_child, on_message

Order = tuple[tuple[str, bool], ...]


def orders(*moves: str) -> Iterator[Order]:
    """Yield every order of these moves, each with and without a run of the relay after every move."""
    for order in permutations(moves):
        for relayed in product((False, True), repeat=len(moves)):
            yield tuple(zip(order, relayed, strict=True))


def name_of(order: Order) -> str:
    """Return the names of the moves, with a full stop where the relay runs."""
    return " ".join(move + "." * relayed for move, relayed in order)


async def play(cluster: Cluster, order: Order) -> None:
    """Park a parent on its child and on a message, end the child and send the message, in this order.

    Deliver all hints at the end, and after each move that has the relay.
    """
    parent = await cluster.start_execution("parent")
    one = await parent.start_child("a")
    kid = await cluster.claim(one.execution_id)
    for move, relayed in order:
        match move:
            case "park":
                await parent.park(on_child("a"), on_message("go"))
            case "end":
                await kid.complete(7)
            case "send":
                at: dict[str, Any] = {"namespace": parent.ref.namespace, "execution_id": parent.ref.execution_id}
                await cluster.store.ask(c.Send(**at, chain=parent.chain, message_id="m", name="go"))
        if relayed:
            await cluster.deliver()
    await cluster.deliver()


@pytest.mark.exhaustive(every=17, for_release=True)
@pytest.mark.parametrize("order", [*orders("park", "end"), *orders("park", "end", "send")], ids=name_of)
async def test_parent_wakes_in_any_order_of_park_child_end_and_message(cluster: Cluster, order: Order) -> None:
    """H41, I38: no sweep is needed, with and without a message, and the first answer does not lose the other one."""
    await play(cluster, order)

    assert await cluster.status("parent") == "runnable"
    assert (await cluster.kinds("parent")).count("RESUMED") == 1
    if "CHILD_OUTCOME" not in await cluster.kinds("parent"):
        woken = await cluster.claim("parent")
        await woken.park(on_child("a"))
        await cluster.deliver()
        assert await cluster.status("parent") == "runnable"
    assert await cluster.sweep() == 0


@pytest.mark.exhaustive(every=17, for_release=True)
@pytest.mark.parametrize("order", [*orders("park", "end")], ids=name_of)
async def test_without_the_park_hint_a_child_that_ended_first_never_wakes_its_parent(
    cluster: Cluster, order: Order
) -> None:
    """Negative control for H41: without the hint of the park and without a sweep, the parent sleeps forever."""
    cluster.bus.lost = (ExecutionParked,)

    await play(cluster, order)

    asleep = order[0] == ("end", True)
    assert await cluster.status("parent") == ("parked" if asleep else "runnable")
    assert await cluster.sweep() == asleep
