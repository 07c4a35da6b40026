"""The pure parts of the drill `network`: what a fault has cost, and what a rival can know of a call."""

import re
from dataclasses import replace
from math import inf

import pytest

from tests.fixtures.paths import ROOT
from tools.drills.network.costs import Cost, Order, measure_standstill, measure_worst_order, read_orders
from tools.drills.network.rivals import Call
from tools.drills.network.scenes import SCENES
from tools.drills.network.verdicts import decide_outcome

ORDERS = {"early": Order(0, 9), "slow": Order(8, 40), "quick": Order(12, 15), "late": Order(60, 200)}
CHEAP = Cost(standstill_s=25, order_s=45, sessions=30, lock_s=1, orphans=0)


def test_an_order_without_an_end_stays_open():
    """The customers may be writing the last line."""
    lines = '{"id": "a", "begun": 1}\n{"id": "b", "begun": 2}\n{"id": "a", "ended": 5}\n{"id": "b", "end'

    assert read_orders(lines) == {"a": Order(1, 5), "b": Order(2, inf)}


@pytest.mark.parametrize(("since", "until", "seconds"), [(10, 50, 25), (16, 39, 23), (10, 100, 60)])
def test_a_standstill_counts_from_the_fault_and_up_to_the_end_of_the_scene(since, until, seconds):
    """Otherwise a scene in which no order ends would have no standstill."""
    assert measure_standstill(ORDERS, since, until) == seconds


def test_the_worst_order_is_one_that_has_met_the_fault():
    """An order that never ends is beyond every bound."""
    assert measure_worst_order(ORDERS, 10, 50) == 32
    assert measure_worst_order(ORDERS | {"stuck": Order(20)}, 10, 50) == inf


@pytest.mark.parametrize(
    "excess", [{"standstill_s": 26}, {"order_s": inf}, {"sessions": 81}, {"lock_s": 36}, {"orphans": 1}]
)
def test_each_figure_has_a_bound(excess):
    """The books alone show none of these."""
    assert list(CHEAP.list_excesses(25, 45)) == []
    assert len(list(replace(CHEAP, **excess).list_excesses(25, 45))) == 1


@pytest.mark.parametrize(
    ("kind", "status", "code", "is_repeated", "outcome"),
    [
        ("append", 200, None, True, "ok"),
        ("append", 0, None, False, "unknown"),
        ("append", 503, "store-unavailable", False, "unknown"),
        ("append", 409, "stale", True, "stale"),
        ("claim", 409, "stale", False, "stale"),
        ("claim", 409, "stale", True, "unknown"),
    ],
)
def test_only_a_certain_refusal_counts_as_one(kind, status, code, is_repeated, outcome):
    """A 503 may follow a commit, and a repeated claim is stale after its own success."""
    response = {"code": code} if code else {}
    call = Call(
        execution="e", kind=kind, sent={}, began=1, ended=2, status=status, response=response, is_repeated=is_repeated
    )

    assert decide_outcome(call) == outcome


def test_the_manual_has_the_bounds_of_the_scenes():
    """Scenes with the same bounds may share a row."""
    section = (ROOT / "docs/operate/operating.md").read_text("utf-8").split("## Silent hosts")[1].split("\n## ")[0]
    rows = re.findall(r"(\d+) \| (?:The fault's length \+ )?(\d+) \|$", section, re.MULTILINE)

    assert {(int(a), int(b)) for a, b in rows} == {(each.standstill_s, each.order_s) for each in SCENES.values()}
