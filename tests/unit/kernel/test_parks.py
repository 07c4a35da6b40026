"""Waits, groups, and which park is open."""

import json
from itertools import permutations, product
from typing import Any

import pytest

from loom.errors import IllegalTransition, Invalid
from loom.ids import ExecutionId, ExecutionRef, Incarnation, Instant, Namespace, Sequence, Token
from loom.kernel.model import parks
from loom.kernel.model.events import Event, EventKind
from loom.kernel.model.fold import fold
from loom.kernel.model.parks import (
    Edge,
    Group,
    OperatorWait,
    Timer,
    TimerWait,
    answer_from_children,
    earliest_wake,
    is_group_met,
    locate_park,
    message_wait,
    stored_form,
    wait_from,
    waits_from,
    why_unsatisfiable,
)
from loom.kernel.model.raw_json import RawJson, encode
from tests.fixtures.kernel.drivers import StoreHarness, check_refused, child, event, group, message, operator, timer

MEMBERS = ("a", "b", "c")
STATUSES = ("open", "completed", "failed", "cancelled", "removed")
POLICIES = ("all", "any", 1, 2, 3)


def edge(key: str, status: Any, *, consumed: bool = False, ignored: bool = False) -> Edge:
    """Return an edge with any parent."""
    at = ExecutionRef(namespace=Namespace("n"), execution_id=ExecutionId(key), incarnation=Incarnation(1))
    return Edge(
        parent=at,
        child_key=key,
        child=at,
        status=status,
        consumed_at_seq=Sequence(9) if consumed else None,
        ignored=ignored,
    )


def is_met(policy, on_error, statuses) -> bool:
    """Return whether the group is met if its members have these statuses."""
    edges = {key: edge(key, status) for key, status in zip(MEMBERS, statuses, strict=True)}
    ended = [key for key in MEMBERS if edges[key].ended]
    return parks.is_group_met(Group(members=MEMBERS, policy=policy, on_error=on_error), edges, ended)


# --- groups: one test per sentence of the rule, for every combination of three statuses -------------------------------


def check_all_waits_for_every_end() -> None:
    """`all` with `collect` is met when every member has ended."""
    for statuses in product(STATUSES, repeat=3):
        assert is_met("all", "collect", statuses) == ("open" not in statuses), statuses


def check_raise_ends_with_the_first_that_failed() -> None:
    """`raise` is met by the first member that failed, was cancelled or was removed."""
    for statuses in product(STATUSES, repeat=3):
        failed = not {"failed", "cancelled", "removed"}.isdisjoint(statuses)
        assert is_met("all", "raise", statuses) == (failed or "open" not in statuses), statuses


def check_n_counts_completed_members_only() -> None:
    """`any` and `n` are met when enough members have completed, or too few are left."""
    for policy, statuses in product(("any", 1, 2, 3), product(STATUSES, repeat=3)):
        needed: Any = 1 if policy == "any" else policy
        completed, still_open = statuses.count("completed"), statuses.count("open")
        met = completed >= needed or completed + still_open < needed
        assert is_met(policy, "raise", statuses) == is_met(policy, "collect", statuses) == met, (policy, statuses)


GROUP_RULES = (
    check_all_waits_for_every_end,
    check_raise_ends_with_the_first_that_failed,
    check_n_counts_completed_members_only,
)


@pytest.mark.parametrize("rule", GROUP_RULES, ids=lambda rule: rule.__name__)
def test_group_is_met_by_its_policy(rule):
    """I40: groups are met exactly as their policy says."""
    rule()


def _with(status: str, counted_as: str):
    def met(group: Group, edges, ended) -> bool:
        seen = {key: edge(key, counted_as) if each.status == status else each for key, each in edges.items()}
        return is_group_met(group, seen, [key for key in seen if seen[key].ended])

    return met


@pytest.mark.parametrize(
    ("mutant", "broken"),
    [
        (_with("cancelled", "completed"), {1, 2}),
        (_with("removed", "open"), {0, 1, 2}),
        (_with("failed", "completed"), {1, 2}),
        (lambda group, edges, ended: len(list(ended)) == len(group.members), {1, 2}),
        (lambda group, edges, ended: any(edges[key].status == "completed" for key in ended), {0, 1, 2}),
    ],
    ids=["cancelled completes", "removed is open", "failed completes", "all for every policy", "any for every policy"],
)
def test_wrong_group_policy_is_detected(monkeypatch, mutant, broken):
    """I40: each wrong rule for groups fails exactly the checks that cover it."""
    monkeypatch.setattr(parks, "is_group_met", mutant)

    noticed = set()
    for number, rule in enumerate(GROUP_RULES):
        try:
            rule()
        except AssertionError:
            noticed.add(number)

    assert noticed == broken


# --- answers


def test_answer_names_ended_children_not_yet_in_the_log():
    """I17: a consumed outcome counts as ended, but the resume doesn't name it again."""
    edges = {"a": edge("a", "completed", consumed=True), "b": edge("b", "failed"), "c": edge("c", "open")}

    answer = answer_from_children(group("a", "b", "c"), edges)

    assert answer is not None
    assert (answer.wait, answer.keys) == ("group", ("b",))


def test_open_children_and_other_waits_give_no_answer():
    """I17: a wait for a child is answered only by the end of that child."""
    assert answer_from_children(child("a"), {"a": edge("a", "open")}) is None
    assert answer_from_children(child("a"), {}) is None
    assert all(answer_from_children(wait, {}) is None for wait in (timer(), message(), operator()))


def test_ignored_and_removed_child_counts_as_ended():
    """An ignored child can be awaited again. If it was deleted since, it counts as ended (`removed`)."""
    answer = answer_from_children(child("a"), {"a": edge("a", "removed", ignored=True)})

    assert answer is not None
    assert answer.keys == ("a",)


# --- the open park

STORY = ("SUSPENDED", "RESUMED", "COMPLETED", "STEP_STARTED", "stamped", "unstamped")


def _event(seq: int, name: str) -> Event:
    known = EventKind.__members__.get(f"EXECUTION_{name}") or EventKind.__members__.get(name)
    payload = '{"waits":[{"id":"t","timer":{"wake_at":5}}],"seen_cancel_seq":null}' if name == "SUSPENDED" else "null"
    return Event(
        seq=Sequence(seq),
        kind=known.value if known else "EXECUTION_HIBERNATED",
        payload=RawJson(payload),
        fence=Token(0),
        kernel=known is not None or name == "stamped",
        recorded_at=Instant(0),
    )


def check_park(story: tuple[str, ...]) -> None:
    """Check that the newest answering event decides whether a park is open, as in the fold."""
    events = [_event(seq, name) for seq, name in enumerate(story, 1)]
    deciding = [(e, name) for e, name in zip(events, story, strict=True) if name not in ("STEP_STARTED", "unstamped")]
    newest, name = deciding[-1] if deciding else (None, None)
    found = parks.locate_park(events)
    assert found == (newest if name == "SUSPENDED" else None), story
    assert fold(events).park_seq == (found.seq if found else None), story
    assert fold(events).unknown_tail == (name == "stamped"), story


def test_newest_answering_event_decides_whether_a_park_is_open():
    """I15: checked for every sequence of up to four events, including unknown ones."""
    for length in range(5):
        for story in product(STORY, repeat=length):
            check_park(story)


@pytest.mark.parametrize(
    "mutant",
    [
        lambda events: next((e for e in reversed(list(events)) if e.kind == "EXECUTION_SUSPENDED"), None),
        lambda events: locate_park(e for e in events if e.kind != "EXECUTION_HIBERNATED"),
        lambda events: locate_park(list(events)[-1:]),
    ],
    ids=["the newest suspended", "unknown kinds passed over", "the last event alone"],
)
def test_wrong_search_for_the_open_park_is_detected(monkeypatch, mutant):
    """I15: wrong ways to find the open park are detected."""
    monkeypatch.setattr(parks, "locate_park", mutant)

    with pytest.raises(AssertionError):
        test_newest_answering_event_decides_whether_a_park_is_open()


def test_open_park_does_not_depend_on_reading_order():
    """Events are ordered by their sequence, not by the order in which they are read."""
    events = [_event(seq, name) for seq, name in enumerate(("SUSPENDED", "RESUMED", "SUSPENDED"), 1)]

    assert {(park := locate_park(order)) and park.seq for order in permutations(events)} == {3}


# --- waits


@pytest.mark.parametrize(
    "wait",
    [
        TimerWait(id="t", timer=Timer(wake_at=Instant(5))),
        timer(7),
        child("k"),
        group("a", "b", policy=2, on_error="collect", keep=True),
        message("paid", "k"),
        message("paid"),
        operator("cannot go on"),
    ],
    ids=lambda wait: type(wait).__name__,
)
def test_wait_survives_json_round_trip(wait):
    """I8: heads and SUSPENDED events contain the same waits."""
    assert wait_from(json.loads(encode(wait))) == wait


@pytest.mark.parametrize(
    "form",
    [
        {"id": "x", "tide": {"turns": 2}},
        {"id": "x", "timer": {"wake_at": "soon"}},
        {"id": "x", "timer": {"wakes": 5}},
        {"id": "x", "group": {"members": [5]}},
        {"id": "x", "group": {}},
        {"id": "x", "operator": None},
        {"id": 5, "child": {"key": "k"}},
        "rubbish",
        None,
    ],
)
def test_unreadable_wait_becomes_an_operator_wait(form):
    """An unknown or damaged wait becomes a wait for an operator that contains its text."""
    (wait,) = waits_from([form])

    assert isinstance(wait, OperatorWait)
    assert str(RawJson.of(form)) in wait.operator.reason
    assert json.loads(encode([stored_form(wait)])) == [form]


@pytest.mark.parametrize(
    ("wait", "why"),
    [
        (group(policy=1), "can never complete"),
        (group("a", "a"), "distinct"),
        (group("a", policy=2), "never complete"),
        (group("a", policy=0), "never complete"),
        (TimerWait(id="t", timer=Timer()), "either"),
        (TimerWait(id="t", timer=Timer(wake_at=Instant(1), delay_ms=1)), "either"),
    ],
)
def test_unsatisfiable_park_is_refused(wait, why):
    """I40: a park is refused if its group has duplicate members or can never be met."""
    driver = StoreHarness().start_owned()
    for key in ("a", "b"):
        driver.start_child(key)

    assert why in str(why_unsatisfiable(wait))
    error = check_refused(Invalid, lambda: driver.park(wait))

    assert why in error.detail
    assert "EXECUTION_SUSPENDED" not in driver.kinds


@pytest.mark.parametrize("policy", POLICIES)
def test_satisfiable_group_policy_is_accepted(policy):
    """Policies that can be met are accepted."""
    assert why_unsatisfiable(group(*MEMBERS, policy=policy)) is None


@pytest.mark.parametrize(
    "waits",
    [(), (timer(id="same"), message(id="same")), (operator(), timer())],
    ids=["none", "the same id twice", "an operator with company"],
)
def test_park_with_invalid_waits_is_refused(waits):
    """I18: a park needs a wait, distinct wait ids, and no other wait next to one for an operator."""
    driver = StoreHarness().start_owned()

    check_refused(Invalid, lambda: driver.park(*waits))

    assert driver.kinds == ["EXECUTION_STARTED"]


def test_park_on_unknown_child_is_refused():
    """An execution can only wait for children that it has started or attached."""
    driver = StoreHarness().start_owned()

    check_refused(IllegalTransition, lambda: driver.park(child("never")))


def test_wake_at_is_the_earliest_timer():
    """I36: `wake_at` on the head is computed with the store's clock."""
    harness = StoreHarness()
    driver = harness.start_owned().park(timer(500, "late"), timer(200, "early"), message())

    assert driver.head.wake_at == harness.clock.now() + 200 == earliest_wake(driver.head.waits)
    assert earliest_wake([message(), operator()]) is None


@pytest.mark.parametrize(
    ("waits_for", "sent", "woken"),
    [
        (("paid", None), ("paid", None), True),
        (("paid", None), ("paid", "k"), True),
        (("paid", "k"), ("paid", "k"), True),
        (("paid", "k"), ("paid", "other"), False),
        (("paid", "k"), ("paid", None), False),
        (("paid", None), ("shipped", None), False),
    ],
)
def test_message_resumes_parks_that_match_its_name_and_key(waits_for, sent, woken):
    """I16: a wait names a message and a key, or any key. It matches earlier and later messages alike."""
    wait = message(*waits_for)
    sent_to, found_by = StoreHarness().start_parked(wait), StoreHarness().start_owned()

    answer = sent_to.send(sent[0], key=sent[1])
    found_by.send(sent[0], key=sent[1])
    found_by.park(wait)

    assert (message_wait([wait], *sent) is not None) is woken
    assert answer.resumed is woken
    assert ("EXECUTION_RESUMED" in sent_to.kinds) is ("EXECUTION_RESUMED" in found_by.kinds) is woken


def test_park_consumes_the_oldest_matching_message():
    """I16: a park consumes the oldest matching message at once."""
    driver = StoreHarness().start_owned()
    for name in ("none", "second", "first", "second"):
        driver.send(name)

    driver.park(message("first", id="f"), message("second", id="s"))

    consumed = next(each for each in driver.log if each.kind == "MESSAGE_CONSUMED").payload.parse()
    assert (consumed["name"], consumed["wait"]) == ("second", "s")
    assert driver.log[-1].payload.parse() == {"wait": "s", "keys": None, "by": "park"}


def test_outcomes_of_other_group_members_are_ignored_unless_kept():
    """Meeting a group ignores the outcomes of its other members, unless `keep` is set."""
    for keep in (False, True):
        parent = StoreHarness().start_owned()
        winner, *_ = [parent.start_child(key) for key in MEMBERS]
        parent.park(group(*MEMBERS, policy="any", keep=keep))
        winner.claim().append(event("EXECUTION_COMPLETED", 1))

        parent.resume("group", "a")

        released = {key for key, each in parent.edges.items() if each.ignored}
        assert released == (set() if keep else {"b", "c"})
        assert parent.edges["a"].consumed_at_seq == parent.log[-2].seq


def test_park_can_wait_for_an_ignored_child_again():
    """An ignored child is neither kept nor awaited until a park names its key again."""
    parent = StoreHarness().start_owned()
    loser = parent.start_child("a")
    parent.append("order.placed", ignore_outcomes=("a",))
    assert parent.edges["a"].ignored
    loser.claim().append("EXECUTION_COMPLETED")
    loser.delete()

    parent.park(child("a"))

    assert (parent.edges["a"].ignored, parent.edges["a"].status) == (False, "removed")
    parent.resume("child", "a")
    assert parent.log[-2].payload.parse()["status"] == "removed"


def test_last_owner_of_a_park_cannot_ignore_outcomes():
    """A parked execution's last owner may only append ignorable events, and can't ignore outcomes."""
    parent = StoreHarness().start_owned()
    parent.start_child("a")
    parent.park(child("a"))

    check_refused(IllegalTransition, lambda: parent.append("order.placed", ignore_outcomes=("a",)))

    assert not parent.edges["a"].ignored
