from loom.ids import ExecutionId, ExecutionRef, Incarnation, Instant, Namespace, Sequence
from loom.kernel.calls import Counts
from loom.kernel.model import parks as p
from loom.kernel.model.heads import Status
from loom.kernel.text.events import format_wait, why_blocked
from loom_cli.commands.list import counts_table, heads_table
from loom_cli.commands.show import children_table, format_head
from loom_cli.frame.logs import events_table
from tests.fixtures.cli.nouns import BEGAN_AT, a_head, an_event

BLOCK = p.OperatorWait(
    id="b", operator=p.Operator(reason="NonDeterminism", expected="step a", actual="step b", at="0/a/0")
)


def test_list_shows_the_derived_status() -> None:
    """Runnable means running without an owner, blocked means parked for an operator. Neither is stored."""
    blocked = a_head(status=Status.PARKED, waits=(BLOCK,), park_seq=Sequence(2))
    owned = a_head(owner="w-1", lease_until=Instant(BEGAN_AT + 1))

    assert [row[1] for row in heads_table([a_head(), blocked, owned]).rows] == ["runnable", "blocked", "running"]


def test_tokens_are_printed_as_epoch_and_counter() -> None:
    """JSON has a decimal string instead."""
    assert dict(format_head(a_head()).pairs)["token"] == "1.3"
    assert events_table([an_event("x", counter=7, after_ms=1_500)], BEGAN_AT).rows == (("1", "+1.5s", "1.7", "x", ""),)


def test_show_leaves_out_fields_that_do_not_apply() -> None:
    """A new execution has no owner, parent, deadline or end. A blocked one has the reason."""
    fresh = dict(format_head(a_head()).pairs)
    ended = dict(format_head(a_head(status=Status.COMPLETED, ended_at=Instant(BEGAN_AT + 61_000))).pairs)
    child = dict(
        format_head(a_head(parent_incarnation=Incarnation(9), parent_key="k", waits=(BLOCK,), queue=None)).pairs
    )

    assert {"owner", "parent", "deadline", "ended", "waits for", "cancel requested"}.isdisjoint(fresh)
    assert ended["ended"].endswith("after 1m01s")
    assert child["parent"] == "@9 under key k"
    assert "NonDeterminism" in child["waits for"]
    assert child["queue"].startswith("none")


def test_show_prints_the_deadline_of_a_cancel_request_until_the_execution_ends() -> None:
    """An execution that has ended can't be terminated any more."""
    running = a_head(cancel_requested_at=BEGAN_AT, cancel_deadline=Instant(BEGAN_AT + 60_000))
    ended = a_head(cancel_requested_at=BEGAN_AT, status=Status.CANCELLED, ended_at=BEGAN_AT)

    assert dict(format_head(running).pairs)["cancel requested"] == (
        "2023-11-14 22:13:20.000Z, to be terminated at 2023-11-14 22:14:20.000Z or later if still running"
    )
    assert dict(format_head(ended).pairs)["cancel requested"] == "2023-11-14 22:13:20.000Z"


def test_show_never_prints_the_grant_secret_or_its_hash() -> None:
    """It is a bearer secret."""
    head = a_head(owner="w-1", lease_until=Instant(BEGAN_AT), grant_hash="f00d")

    assert not any("f00d" in fact for _, fact in format_head(head).pairs)


def test_every_kind_of_wait_has_a_text() -> None:
    """Timer, child, group, message and operator."""
    texts: dict[str, p.Wait] = {
        "timer at 2023-11-14 22:13:20.000Z": p.TimerWait(id="w", timer=p.Timer(wake_at=BEGAN_AT)),
        "timer of 1m30s": p.TimerWait(id="w", timer=p.Timer(delay_ms=90_000)),
        "child a": p.ChildWait(id="w", child=p.Child(key="a")),
        "all of 4 children (a, b, c, …)": p.GroupWait(id="w", group=p.Group(members=("a", "b", "c", "d"))),
        "any of 1 children (a)": p.GroupWait(id="w", group=p.Group(members=("a",), policy="any")),
        "2 of 2 children (a, b)": p.GroupWait(id="w", group=p.Group(members=("a", "b"), policy=2)),
        "message paid with key 7": p.MessageWait(id="w", message=p.Message(name="paid", key="7")),
        "operator: NonDeterminism: at 0/a/0 the event log has step a, but the code now has step b": BLOCK,
    }

    assert {format_wait(wait): wait for wait in texts.values()} == texts
    assert (
        why_blocked(tuple(texts.values()))
        == "NonDeterminism: at 0/a/0 the event log has step a, but the code now has step b"
    )
    assert why_blocked(()) is None


def test_children_table_shows_where_each_outcome_is() -> None:
    """The parent's log has it, the parent ignores it, or the child hasn't ended."""
    parent = ExecutionRef(namespace=Namespace("shop"), execution_id=ExecutionId("p"), incarnation=Incarnation(1))
    child = ExecutionRef(namespace=Namespace("shop"), execution_id=ExecutionId("p~c1"), incarnation=Incarnation(2))
    edges = [
        p.Edge(parent=parent, child_key="a", child=child),
        p.Edge(parent=parent, child_key="b", child=child, status="failed", consumed_at_seq=Sequence(9)),
        p.Edge(parent=parent, child_key="c", child=child, ignored=True),
    ]

    assert [row[2] for row in children_table(edges).rows] == [
        "open",
        "failed, taken at event 9",
        "open, outcome ignored",
    ]


def test_counts_table_has_a_row_per_status() -> None:
    """Each row has the status and the number. A plus shows that there are more executions than were counted."""
    counts = Counts(counts={"running": 2, "completed": 1000}, more=("completed",))

    assert counts_table(counts).rows == (("running", "2"), ("completed", "1,000+"))
