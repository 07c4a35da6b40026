"""Which workers the pages of queues and workflows show as there."""

import re

import pytest

from loom.kernel import calls as c
from loom_conformance.harness import mint_grant_secret
from loom_event_store.console import workers
from tests.fixtures.console_forms import open_sheet
from tests.fixtures.mutants.mutant import always_true

MINUTE_MS = 60_000


def poll(harness, owner, queue, *workflows):
    """Poll as a worker that then runs one execution, if one waits, for up to an hour."""
    at = {"namespace": "shop", "queue": queue, "owner": owner, "grant_secret": mint_grant_secret()}
    harness.do(c.ClaimRunnable(**at, workflows=workflows, max=1, ttl_ms=60 * MINUTE_MS))


@pytest.fixture
def fleet(harness):
    """Give each queue a worker: one has been full for 29 minutes, one stopped nine minutes ago, and one polls."""
    poll(harness, "bea", "videos", "crop@0")
    harness.clock.advance(20 * MINUTE_MS)
    harness.start(queue="videos", workflow="encode")
    poll(harness, "bea", "videos", "encode@0")
    harness.clock.advance(20 * MINUTE_MS)
    poll(harness, "gus", "mails", "greet@0")
    harness.start(queue="mails", workflow="greet")
    harness.clock.advance(9 * MINUTE_MS)
    poll(harness, "ada", "orders", "order@0")
    harness.start(queue="orders", workflow="order")


async def check_lists(http):
    """Check the state of each queue and workflow."""
    queues, workflows = [(await open_sheet(http, f"/console/{name}/shop")).text for name in ("queues", "workflows")]

    assert re.search("mails no worker 0 1 .* orders active 1 1 .* videos busy 1 0 ", queues)
    assert re.search("crop no worker .* encode busy .* greet no worker .* order active ", workflows)


@pytest.mark.parametrize("read", [1_000, 1])
async def test_a_stopped_worker_is_gone_and_a_full_one_is_busy(http, fleet, read, monkeypatch):
    """This also holds if a namespace has more workers than one call lists."""
    monkeypatch.setattr(workers, "WORKERS_READ", read)

    await check_lists(http)


async def test_the_page_of_a_queue_has_the_state_of_each_worker(http, fleet):
    """It marks the workflows that no worker serves."""
    videos, mails = [await open_sheet(http, "/console/queue/shop", name=name) for name in ("videos", "mails")]

    assert re.search("videos busy .*Workers 1 .* bea 1 29m ago 1 busy", videos.text)
    assert re.search("mails no worker .*Workers 0 .* gus 1 9m ago 0 gone", mails.text)
    rows = re.findall(r'>(crop|encode|greet)</a></td><td>0</td><td class="([^"]*)"', videos.html + mails.html)
    assert [name for name, classes in rows if "marked" in classes] == ["crop", "greet"]
    assert len(rows) == 3


async def test_the_page_of_a_workflow_names_only_the_workers_that_are_there(http, fleet):
    """Its badge is that of the list."""
    encode, greet = [(await open_sheet(http, "/console/workflow/shop", name=name)).text for name in ("encode", "greet")]

    assert ("encode busy" in encode, "bea" in encode) == (True, True)
    assert ("greet no worker" in greet, "gus" in greet) == (True, False)


async def test_a_mutant_that_trusts_any_poll_is_noticed(http, fleet, monkeypatch):
    """Negative control."""
    monkeypatch.setattr(workers, "is_polling", always_true)

    with pytest.raises(AssertionError):
        await check_lists(http)
