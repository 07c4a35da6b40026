from typing import Any

import httpx
import pytest

from loom.client.http.timers import HttpRedriver
from loom.clock import ManualClock
from loom.errors import LoomError, NotParked, ResumeContended, StoreUnavailable
from loom.ids import ExecutionRef, Incarnation, Sequence
from loom.stores.memory import MemoryEventStore
from loom.stores.timer_store import MemoryTimerStore, Redrive
from loom_servicekit.process.app import create_app
from loom_servicekit.service import Service
from loom_supervisor.redrive import ParentRedriver
from loom_supervisor.routes import routes
from tests.fixtures.cluster import Cluster, Owner, on_child
from tests.fixtures.doubles.over_httpx import OverHttpx
from tests.fixtures.doubles.store_stub import StoreStub


@pytest.fixture
async def cluster() -> Cluster:
    """Create a cluster in which nothing runs."""
    clock = ManualClock()
    return Cluster(MemoryEventStore(clock), MemoryTimerStore(clock), clock)


@pytest.fixture
async def satisfied_parent(cluster: Cluster) -> Owner:
    """Create a parent that is parked on a child which has ended."""
    parent = await cluster.start_execution("parent")
    child = await parent.start_child("a")
    await parent.park(on_child("a"))
    await cluster.finish_child(child)
    return parent


async def redrive(store: Any, owner: Owner, *, park_seq: int = 3, incarnation: int | None = None) -> str:
    """Request the re-drive over HTTP, as timers does."""
    app = create_app([Service(name="s", routes=routes(ParentRedriver(store)))])
    redriver = HttpRedriver("http://supervisor", transport=OverHttpx(httpx.ASGITransport(app)), attempts=1)
    execution = ExecutionRef(
        namespace=owner.ref.namespace,
        execution_id=owner.ref.execution_id,
        incarnation=owner.ref.incarnation if incarnation is None else Incarnation(incarnation),
    )
    try:
        call = Redrive(execution=execution, park_seq=Sequence(park_seq), wait_id="wait-a", attempt=1)
        return (await redriver.redrive(call)).result
    finally:
        await redriver.close()


async def test_a_redrive_resumes_a_parent_whose_child_has_ended(cluster: Cluster, satisfied_parent: Owner) -> None:
    """The store decides this anew, whatever the timer row contains."""
    assert await redrive(cluster.store, satisfied_parent) == "done"
    assert await cluster.status("parent") == "runnable"


@pytest.mark.parametrize("other", [{"park_seq": 2}, {"incarnation": 7}])
async def test_a_redrive_for_another_park_or_incarnation_is_a_noop(
    cluster: Cluster, satisfied_parent: Owner, other: Any
) -> None:
    """I31, I48: nothing changes."""
    assert await redrive(cluster.store, satisfied_parent, **other) == "noop"
    assert await cluster.status("parent") == "parked"


async def test_a_redrive_of_a_parent_whose_child_still_runs_is_a_noop(cluster: Cluster) -> None:
    """The child's end will cause a hint of its own."""
    parent = await cluster.start_execution("parent")
    await parent.start_child("a")
    await parent.park(on_child("a"))

    assert await redrive(cluster.store, parent) == "noop"


@pytest.mark.parametrize(("error", "result"), [(ResumeContended(attempts=1), "contended"), (NotParked(), "noop")])
async def test_the_result_of_a_redrive_follows_the_error_of_the_resume(
    cluster: Cluster, satisfied_parent: Owner, error: LoomError, result: str
) -> None:
    """I34: a contended resume is retried, one of an answered park is not."""
    assert await redrive(StoreStub(cluster.store, resume=make_failing_call(error)), satisfied_parent) == result


async def test_an_outage_during_a_redrive_is_raised(cluster: Cluster, satisfied_parent: Owner) -> None:
    """Timers counts an exception as contended, so the row stays."""
    with pytest.raises(StoreUnavailable):
        await redrive(StoreStub(cluster.store, read_park=make_failing_call(StoreUnavailable("down"))), satisfied_parent)


def make_failing_call(error: LoomError) -> Any:
    """Return a call that raises the error."""

    async def call(_: Any) -> Any:
        raise error

    return call
