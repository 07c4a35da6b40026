from __future__ import annotations

from itertools import islice, pairwise

import pytest

from tools.drills.storm.faults import ROLES, SERVERS, Fault, faults_of
from tools.drills.storm.forms import FORMS, LONG, Form
from tools.drills.storm.quorum import Progress, Quorum, list_missing


def list_round(form: Form, seed: int, role: str) -> list[Fault]:
    """Return the faults of a role in one round."""
    lane = next(lane for lane in form.lanes if lane.role == role)
    return list(islice(faults_of(seed, lane, form.length_s), lane.kills + lane.freezes))


@pytest.mark.parametrize("form", FORMS.values(), ids=FORMS)
def test_storm_faults_depend_only_on_the_seed(form: Form) -> None:
    """A printed seed repeats its storm."""
    roles = [lane.role for lane in form.lanes]

    assert [list_round(form, 7, role) for role in roles] == [list_round(form, 7, role) for role in roles]
    assert [list_round(form, 7, role) for role in roles] != [list_round(form, 8, role) for role in roles]


@pytest.mark.parametrize("form", FORMS.values(), ids=FORMS)
@pytest.mark.parametrize("seed", range(20))
def test_one_round_of_storm_faults_reaches_the_quorum(form: Form, seed: int) -> None:
    """Every role is killed and suspended often enough within the form's length, one fault at a time."""
    reached = {name: getattr(form.quorum, name) for name in ("takeovers", "refusals", "late_appends")}
    progress = Progress(started=form.quorum.parents, **reached)
    for lane in form.lanes:
        faults = list_round(form, seed, lane.role)
        for before, after in pairwise(faults):
            assert before.act != "freeze" or before.at_s + before.for_s <= after.at_s
        assert faults[-1].at_s + faults[-1].for_s <= form.length_s
        for fault in faults:
            progress.count(fault)

    assert [*list_missing(form.quorum, progress)] == []


def test_storm_faults_hit_both_replicas_of_each_role() -> None:
    """Otherwise one of them would always survive."""
    assert {fault.number for role in ROLES for fault in list_round(LONG, 3, role)} == {1, 2}


def test_storm_quorum_requires_each_kind_of_event() -> None:
    """Negative control for the quorum."""
    quorum = Quorum(parents=1, kills=1, freezes=1, restarts=1, takeovers=1, refusals=1, late_appends=1)
    progress = Progress()

    missing = [*list_missing(quorum, progress)]

    assert len(missing) == 2 * len(ROLES) + len(SERVERS) + 4
    progress.takeovers = progress.refusals = 1
    assert len([*list_missing(quorum, progress)]) == len(missing) - 2
    assert [*list_missing(quorum, progress)][-1] == "late appends refused 0 of 1"
