"""The needs of executions with debts. These never expire, and those of children count, too."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from loom.ids import Instant, Namespace
from loom.kernel import calls as c
from loom.kernel.debts.queries import read_debts
from loom.kernel.debts.samples import Sample, name_kind, name_workflow, sample_debtors, sample_parents
from loom.kernel.model.debts import DebtState
from loom.kernel.model.heads import Head
from loom.kernel.rules.cancel_deadlines import locate_oldest_child
from loom.kernel.store.turns import take_turns
from loom.kernel.store.view import View
from loom.kernel.text.debts import format_number, name_subject

GROUPS_MAX = 20  # of each code
OLDEST_SHOWN = 5
EVENTS_MAX = 20_000  # of all logs in which doubts are looked up
LOG_BYTES_MAX = 8 << 20  # of the same logs
PARENTS_ASKED = 10  # whether their child is blocked; the others are listed once they have waited too long


class DebtNeeds(NamedTuple):
    """The needs, and the row ids of their executions. `may_hide`: there may be further groups."""

    items: list[c.Need]
    row_ids: set[int]
    may_hide: bool


def list_debt_needs(view: View, namespace: Namespace | None, stuck_before: Instant) -> DebtNeeds:
    """Return up to `GROUPS_MAX` needs of each code. A parent parked since `stuck_before` has a stuck child."""
    debtors = sample_debtors(view, namespace)
    parents = sample_parents(view, namespace)
    owing = _group_by_workflow(head for head in debtors.heads if head.undos_left)
    stuck = _group_by_workflow(_find_stuck(view, parents.heads, stuck_before))
    late = _group_by_workflow(head for head in debtors.heads if head.is_cut and head.undos_ahead)
    doubts, has_more_doubts = _list_doubts(view, debtors)
    needs = [
        *(_need_undos(group, more=debtors.has_more(group)) for group in owing[:GROUPS_MAX]),
        *(_need_child(view, group, more=parents.has_more(group)) for group in stuck[:GROUPS_MAX]),
        *(_need_time(group, more=debtors.has_more(group)) for group in late[:GROUPS_MAX]),
        *doubts,
    ]
    heads = (*debtors.heads, *(head for group in stuck for head in group))
    is_cut = has_more_doubts or max(map(len, (owing, stuck, late))) > GROUPS_MAX
    row_ids = {head.row_id for head in heads if head.ended or not _has_only_given_up(head)}
    return DebtNeeds(needs, row_ids, is_cut or debtors.may_hide or parents.may_hide)


def _may_have_doubts(head: Head) -> bool:
    return bool(head.doubts or (head.debts and (head.debts.kept or head.debts.given_up)))


def _has_only_given_up(head: Head) -> bool:
    """Such an execution goes on, and its debts may be too young for the list."""
    return head.debt_list == "doubts" and not head.doubts


def _find_stuck(view: View, parents: Sequence[Head], stuck_before: Instant) -> Iterator[Head]:
    for position, head in enumerate(take_turns((head for head in parents if head.undos_ahead), name_workflow)):
        child = view.once(locate_oldest_child, head) if position < PARENTS_ASKED else None
        if head.status_at <= stuck_before or (child and child.display_status == "blocked"):
            yield head


def _group_by_workflow(heads: Iterable[Head]) -> list[list[Head]]:
    groups: defaultdict[tuple[str, ...], list[Head]] = defaultdict(list)
    for head in heads:
        groups[name_workflow(head)].append(head)
    return list(groups.values())


def _need_undos(heads: list[Head], *, more: bool) -> c.Need:
    undos = format_number(sum(head.undos_left for head in heads), "owed undo", more=more)
    return _make_need("undo-owed", heads, f"{undos}, which no worker runs unasked", more=more)


def _need_child(view: View, heads: list[Head], *, more: bool) -> c.Need:
    undos = format_number(sum(head.undos_ahead for head in heads), "undo", more=more)
    child = view.once(locate_oldest_child, heads[0])
    named = f": {child.execution_id} is {child.display_status}" if child else ""
    return _make_need("undo-held", heads, f"{undos} that a cancelled child holds up{named}", more=more)


def _need_time(heads: list[Head], *, more: bool) -> c.Need:
    undos = format_number(sum(head.undos_ahead for head in heads), "undo", more=more)
    return _make_need("undo-late", heads, f"{undos} still to run, late and without a deadline", more=more)


def _list_doubts(view: View, debtors: Sample) -> tuple[list[c.Need], bool]:
    """Group the doubts by step and error, and the executions in no such group by workflow.

    Also return whether there are more groups than these.
    """
    heads = [head for head in debtors.heads if _may_have_doubts(head)]
    debts = read_debts(view, list(_fit_logs(take_turns(heads, name_kind))))
    groups = _group_by_error(heads, debts)
    shown = list(_cut_each_code(groups))
    named = {head.row_id for _, members in shown for head in members}
    rest = _group_by_workflow(head for head in heads if head.row_id not in named and debts.get(head.row_id) != ())
    needs = [_need_check(debt, members, more=debtors.has_more(members)) for debt, members in shown]
    needs += (_need_checks(group, more=debtors.has_more(group)) for group in rest[:GROUPS_MAX])
    return needs, len(shown) < len(groups) or len(rest) > GROUPS_MAX


def _group_by_error(heads: list[Head], debts: dict[int, tuple[c.Debt, ...]]) -> list[tuple[c.Debt, list[Head]]]:
    groups: dict[tuple[str, ...], tuple[c.Debt, dict[int, Head]]] = {}
    for head in heads:
        for debt in debts.get(head.row_id, ()):
            if debt.error is not None:
                _, members = groups.setdefault((head.namespace, debt.name, debt.error), (debt, {}))
                members[head.row_id] = head
    return [(debt, list(members.values())) for debt, members in groups.values()]


def _cut_each_code(groups: list[tuple[c.Debt, list[Head]]]) -> Iterator[tuple[c.Debt, list[Head]]]:
    counts = Counter[str]()
    for debt, members in groups:
        counts[_name_code(debt)] += 1
        if counts[_name_code(debt)] <= GROUPS_MAX:
            yield debt, members


def _name_code(debt: c.Debt) -> str:
    return debt.state if debt.state in (DebtState.ABANDONED, DebtState.KEPT) else "doubt"


def _need_check(debt: c.Debt, heads: list[Head], *, more: bool) -> c.Need:
    text = f"a {name_subject(debt)} to check: {debt.text}"
    return replace(_make_need(_name_code(debt), heads, text, more=more), debt=debt)


def _need_checks(heads: list[Head], *, more: bool) -> c.Need:
    code = "kept" if all(head.debt_list == "kept" for head in heads) else "doubt"
    return _make_need(code, heads, "steps to check", more=more)


def _fit_logs(heads: Iterable[Head]) -> Iterator[Head]:
    """Skip each log that doesn't fit, so that a long one doesn't crowd out the others."""
    events = size = 0
    for head in heads:
        if events + head.last_seq <= EVENTS_MAX and size + head.log_bytes <= LOG_BYTES_MAX:
            events += head.last_seq
            size += head.log_bytes
            yield head


def _make_need(code: str, heads: list[Head], what: str, *, more: bool) -> c.Need:
    workflow = heads[0].workflow if len({head.workflow for head in heads}) == 1 else None
    subject = format_number(len(heads), "execution", more=more)
    if workflow:
        subject += f" of {workflow}"
    verb = "has" if len(heads) == 1 and not more else "have"
    return c.Need(
        code=code,
        text=f"{subject} {verb} {what}",
        namespace=heads[0].namespace,
        workflow=workflow,
        count=len(heads),
        more=more,
        since=min(head.ended_at or head.cancel_requested_at or head.status_at for head in heads),
        oldest=tuple(head.ref for head in heads[:OLDEST_SHOWN]),
    )
