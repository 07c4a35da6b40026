"""`loom policy`, `loom pin`, `loom unpin` and retention's lines in `loom why`, over the REST API."""

from contextlib import asynccontextmanager

import pytest

from loom.client.event_store import HttpEventStore
from loom.errors import StoreUnavailable
from loom.kernel import calls as c
from loom.retention.paths import PATHS
from loom.retention.policies import DAY_MS
from loom_cli.frame.command import Server
from loom_conformance.debts import doubt
from loom_retention.app import build_service
from loom_retention.schema import SCHEMA
from loom_retention.settings import RetentionSettings
from loom_retention.store import SqlCatalogue
from tests.fixtures.cli.shell import Shell
from tests.fixtures.cluster import _transport
from tests.fixtures.doubles.store_stub import StoreStub, fail_times
from tests.fixtures.own_tables import tables_of_file


class RetentionShell(Shell):
    """A shell whose server has retention."""

    @asynccontextmanager
    async def connect(self, url):
        yield Server(store=self.served, timers=self.timers)

    async def end(self, id, workflow="order"):
        """Start an execution and let it fail."""
        await self.start(id, workflow=workflow)
        await self.store.ask(c.Fail(namespace="default", execution_id=id, incarnation="*"))

    async def read_fields(self, id):
        """Return the first lines of `loom why` by their first word."""
        return dict(line.split(maxsplit=1) for line in (await self("why", id)).out.split("\n\n")[0].splitlines())


@pytest.fixture
def shell(tmp_path):
    """Return the shell. Its retention has an archive."""
    shell = RetentionShell()
    with tables_of_file(tmp_path / "retention.db", SCHEMA) as shell.tables:
        settings = RetentionSettings(dev=True, archive=tmp_path / "archive")
        service = build_service(settings, store=shell.store, catalogue=SqlCatalogue(shell.tables), owner="one")
        client = HttpEventStore("http://retention", transport=_transport(service))
        shell.served = StoreStub(shell.store, **{path.name: client.ask for path in PATHS})
        yield shell


async def test_set_changes_only_the_times_that_it_is_given(shell):
    """Otherwise a second command would silently shorten the first one's time."""
    await shell("policy", "set", "--workflow", "bills/ä b", "--completed", "10y")
    await shell("policy", "set", "--workflow", "bills/ä b", "--failed", "forever")
    await shell("policy", "set", "--all", "36h", "--continued", "inherit")
    await shell("policy", "set", "--default", "--continued", "2d")

    assert (await shell("policy")).out.splitlines() == [
        "NAMESPACE  WORKFLOW   COMPLETED  FAILED   CANCELLED  CONTINUED",
        "*          *          (30d)      (90d)    (30d)      2d",
        "default    *          1d12h      1d12h    1d12h      (2d)",
        "default    bills/ä b  3653d      forever  (1d12h)    (2d)",
    ]
    for place in (["--workflow", "bills/ä b"], ["--default"], []):
        assert [(await shell("policy", "remove", *place)).exit for _ in range(2)] == [0, 6]
    assert await shell.tables.read("read_policies") == []


async def test_a_dry_run_counts_what_the_next_sweep_deletes(shell):
    """It leaves out young and pinned executions, and those of a workflow with its own time."""
    for id, workflow in (("a", "order"), ("b", "refund"), ("pinned", "order"), ("long", "invoice")):
        await shell.end(id, workflow)
    await shell("pin", "pinned")
    await shell("policy", "set", "--workflow", "invoice", "--all", "1y")
    shell.clock.advance(2 * DAY_MS)
    await shell.end("young")

    dry = await shell("policy", "set", "--failed", "1d", "--dry-run")

    assert dry.out.endswith("would delete 2 executions at the next sweep; 1 more expired, but pinned\n")
    assert (await shell("policy", "sweep", "--json")).document["counts"] == {}
    assert "deletes 2 executions" in (await shell("policy", "set", "--failed", "1d")).out
    assert (await shell("policy", "sweep", "--json")).document["counts"] == {"deleted": 2, "kept": 1}


@pytest.mark.parametrize(
    "words",
    [
        ("set",),
        ("set", "--completed", "30"),
        ("set", "--completed", "6M"),
        ("set", "--all", "1d", "--workflow", "order@1"),
        ("set", "--all", "1d", "--workflow", ""),
        ("remove", "--all", "1d"),
        ("sweep", "--workflow", "order"),
    ],
)
async def test_a_doubtful_command_changes_nothing(shell, words):
    """A number without a unit could mean days or seconds."""
    assert (await shell("policy", *words)).exit == 2
    assert await shell.tables.read("read_policies") == []


async def test_a_policy_for_an_unknown_workflow_is_warned_about(shell):
    """With a typo, the invoices would be deleted after all."""
    await shell.end("a", "invoice")

    assert (await shell("policy", "set", "--workflow", "invoice", "--all", "10y")).err == ""
    assert "check the spelling" in (await shell("policy", "set", "--workflow", "invocie", "--all", "10y")).err


async def test_why_follows_an_execution_from_its_rule_to_the_archive(shell, tmp_path):
    """The rule, a pin that outlasts it, the deletion, and the purge of the tombstone."""
    await shell.end("a")
    await shell("policy", "set", "--workflow", "order", "--failed", "1d")
    rule = "by the policy of the workflow order in default (failed: 1d)"
    assert (await shell("why", "a", "--json")).document["keeping"]["kept_until"] == shell.clock.now() + DAY_MS
    assert (await shell.read_fields("a"))["kept"].endswith(rule)

    await shell("pin", "a", "--owner", "legal", "--reason", "case 7", "--for", "1y")
    assert (await shell("why", "a", "--json")).document["keeping"]["kept_until"] == shell.clock.now() + 366 * DAY_MS
    assert (await shell.read_fields("a"))["kept"].endswith("because legal has pinned it: case 7")

    assert [(await shell("unpin", "a", *owner)).exit for owner in ([], ["--owner", "legal"])] == [6, 0]
    shell.clock.advance(2 * DAY_MS)
    assert (await shell.read_fields("a"))["kept"].startswith("until the next sweep")

    await shell("policy", "sweep")
    deleted = await shell.read_fields("a")
    assert deleted["why"].removesuffix(".").endswith(rule)
    assert str(tmp_path / "archive") in deleted["archive"]

    shell.clock.advance(91 * DAY_MS)
    await shell("policy", "sweep")
    assert not shell.store.rows.heads
    assert (await shell.read_fields("a"))["archive"] == deleted["archive"]


async def test_why_works_while_retention_is_down(shell):
    """It says what it doesn't know."""
    await shell.end("a")
    shell.served.overrides["read_keeping"] = fail_times(StoreUnavailable("no response"), 1, None)

    assert (await shell.read_fields("a"))["kept"] == "unknown: no response"


async def test_retention_keeps_a_doubt_until_it_is_dismissed(shell):
    """I76: no doubt vanishes in silence."""
    await shell.start("a")
    await shell.append(await shell.claim("a", "a" * 32), *doubt())
    await shell("terminate", "a")
    shell.clock.advance(400 * DAY_MS)

    assert not (await shell.read_fields("a"))["kept"].startswith("until the next sweep")

    await shell("undo", "a", "--dismiss", "checked")
    assert (await shell.read_fields("a"))["kept"].startswith("until the next sweep")
