"""Each guard of the routing has a test that fails without it."""

import pytest

from loom.errors import LoomError
from loom_event_store.routing import hops
from loom_event_store.routing.hops import Hop
from loom_event_store.routing.own_store import OwnNamespaces
from loom_event_store.routing.router import Router
from loom_event_store.routing.shard_map import ShardMap
from loom_servicekit.database.tables import Elsewhere
from tests.fixtures.mutants.rewriting import rewrite
from tests.fixtures.routing import run_shards
from tests.integration.routing import test_forwarding as tests

FAILURES = (AssertionError, TimeoutError, LoomError, pytest.fail.Exception)

MUTANTS = {
    tests.test_a_claim_ends_when_its_worker_hangs_up: (Hop, "__init__", "self.task.cancel()", "None"),
    tests.test_a_write_whose_response_is_lost_is_only_repeated_with_a_key: (Hop, "respond", "500", "503"),
    tests.test_calls_of_services_stay_on_their_shard_also_in_a_batch: (Router, "_forward", "NOWHERE in via", "False"),
    tests.test_a_button_works_from_the_entry_s_origin_and_a_start_from_no_other: (
        hops,
        "_copy_headers",
        "cross-site",
        "none",
    ),
    tests.test_a_copy_refuses_all_calls_and_gets_the_waiting_ones_when_it_takes_over: (
        ShardMap,
        "check",
        "placements.own != self.name",
        "False",
    ),
}


@pytest.mark.parametrize("test", MUTANTS, ids=lambda test: test.__name__)
async def test_a_missing_guard_is_noticed(test):
    """The same tests pass in their own module."""
    with rewrite(*MUTANTS[test]):
        async with run_shards(tests.ON_B) as shards:
            with pytest.raises(FAILURES):
                await test(shards)


async def test_a_read_with_an_old_map_is_noticed(monkeypatch):
    """It would return a row that the new shard has changed since."""
    with rewrite(OwnNamespaces, "ask", "monotonic() >= valid_until", "False"), pytest.raises(FAILURES):
        await tests.test_a_result_does_not_count_if_the_namespace_moved_during_the_call(
            tests.READ, Elsewhere, monkeypatch
        )
