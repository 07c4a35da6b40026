"""The part of the store in memory that audits read and write."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, MutableMapping
from dataclasses import replace
from itertools import islice
from typing import Any

from loom.ids import Chain, ExecutionId, Incarnation, Namespace, Sequence, Token
from loom.kernel import calls as c
from loom.kernel.audit.rows import REPAIRS_SHOWN, AuditedHead, AuditRow, ParentEdge, Remembered, SequenceSum, Wanted
from loom.kernel.model.approvals import Approval
from loom.kernel.model.events import Event
from loom.kernel.model.heads import LIVE, GrantRow, Head, InboxMessage, Pin, Status
from loom.kernel.model.pages import fit, size_of_event
from loom.kernel.model.parks import Edge
from loom.kernel.model.pins import AUDIT_OWNER
from loom.kernel.store.change import WriteValue
from loom.kernel.store.digests import digest_of_text


class AuditRows:
    """The tables of audits as dicts, with the methods of `AuditView`. `Rows` inherits them and adds the others."""

    heads: MutableMapping[int, Head]
    ids: dict[tuple[Namespace, ExecutionId], int]
    incarnations: dict[Incarnation, int]
    log: dict[int, list[Event]]
    edges: MutableMapping[tuple[Incarnation, str], Edge]
    inboxes: dict[int, dict[str, InboxMessage]]
    pin_rows: dict[int, dict[str, Pin]]
    granted: dict[int, list[GrantRow]]
    approval_rows: dict[tuple[Chain, str], Approval]
    large_values: dict[tuple[Namespace, str], WriteValue]
    value_uses: dict[int, set[tuple[Namespace, str]]]

    def __init__(self) -> None:
        self.audit_rows: dict[int, AuditRow] = {}
        self.repair_rows: dict[int, list[c.RepairRecord]] = defaultdict(list)
        self.lane_cursors: dict[c.AuditLane, int] = {}

    def number_named(self, namespace: Namespace, execution_id: ExecutionId) -> int | None:
        return self.ids.get((namespace, execution_id))

    def numbers_of(self, namespace: Namespace, incarnations: tuple[Incarnation, ...]) -> tuple[int, ...]:
        numbers = {self.incarnations[each] for each in incarnations if each in self.incarnations}
        return tuple(sorted(number for number in numbers if self.heads[number].namespace == namespace))

    def numbers_in_namespace(self, namespace: Namespace, after: int, limit: int) -> tuple[int, ...]:
        heads = (head for head in self.heads.values() if head.namespace == namespace)
        kept = (head.row_id for head in heads if head.status is not Status.DELETED or self.log.get(head.row_id))
        return _page(kept, after, limit)

    def numbers_in_lane(self, lane: c.AuditLane, after: int, limit: int) -> tuple[int, ...]:
        statuses = LIVE if lane == "live" else set(Status) - {Status.DELETED}
        numbers = {number for number, head in self.heads.items() if head.status in statuses}
        if lane != "new":
            numbers |= {number for number, row in self.audit_rows.items() if row.is_live or row.findings}
        if lane == "all":
            numbers |= {number for number, events in self.log.items() if events}
        return _page(numbers, after, limit)

    def numbers_with_findings(self, namespace: Namespace | None, after: int, limit: int) -> tuple[int, ...]:
        numbers = [number for number, row in self.audit_rows.items() if row.findings]
        if namespace is not None:
            numbers = [each for each in numbers if each in self.heads and self.heads[each].namespace == namespace]
        return _page(numbers, after, limit)

    def subjects(self, numbers: tuple[int, ...]) -> tuple[AuditedHead, ...]:
        if not numbers:
            return ()
        children: dict[Incarnation, list[Edge]] = defaultdict(list)
        for edge in self.edges.values():
            children[edge.parent.incarnation].append(edge)
        return tuple(self._subject(number, children) for number in numbers)

    def _subject(self, number: int, children: dict[Incarnation, list[Edge]]) -> AuditedHead:
        head = self.heads.get(number)
        messages = self.inboxes.get(number, {}).values()
        edges = children[head.incarnation] if head else []
        open_edges = [edge for edge in edges if not edge.ended]
        events = self.log.get(number)
        tokens = [grant.token for grant in self.granted.get(number, ())]
        lost_children = [edge.child_key for edge in open_edges if not self._has_child(edge)]
        has_awaited = any(edge.awaited and edge.consumed_at_seq is None for edge in edges)
        approvals = sum(row.head == number and row.status in ("open", "ended") for row in self.approval_rows.values())
        lost_values = sum(key not in self.large_values for key in self.value_uses.get(number, ()))
        return AuditedHead(
            number=number,
            head=head,
            execution=head.ref if head else None,
            stored=self.audit_rows.get(number) or AuditRow(head=number),
            is_pinned=AUDIT_OWNER in self.pin_rows.get(number, ()),
            log_end=events[-1].seq if events else Sequence(0),
            greatest_grant=max(tokens, default=Token(0)),
            children=len(edges),
            outcomes=_sum_sequences(edges),
            messages=_sum_sequences(messages),
            has_unread=any(message.consumed_at_seq is None for message in messages),
            lost_child=min(lost_children, default=None),
            is_attached=any(edge.input_digest is None for edge in open_edges),
            has_awaited=has_awaited,
            approvals=approvals,
            lost_values=lost_values,
        )

    def _has_child(self, edge: Edge) -> bool:
        number = self.incarnations.get(edge.child.incarnation)
        return number is not None and self.heads[number].status is not Status.DELETED

    def wanted_events(self, wanted: tuple[Wanted, ...]) -> tuple[tuple[int, Event], ...]:
        found = (
            (head, event)
            for head, after, limit in wanted
            for event in islice((event for event in self.log[head] if event.seq > after), limit)
        )
        return tuple(fit(found, lambda pair: size_of_event(pair[1])))

    def parent_edges(self, children: tuple[Incarnation, ...]) -> tuple[ParentEdge, ...]:
        wanted = set(children)
        return tuple(_as_parent_edge(edge) for edge in self.edges.values() if edge.child.incarnation in wanted)

    def unread_names(self, heads: tuple[int, ...]) -> tuple[tuple[int, str, str | None], ...]:
        messages = ((head, message) for head in heads for message in self.inboxes[head].values())
        return tuple((head, message.name, message.key) for head, message in messages if message.consumed_at_seq is None)

    def lane_cursor(self, lane: c.AuditLane) -> int:
        return self.lane_cursors.get(lane, 0)

    def repairs(self, head: int) -> tuple[c.RepairRecord, ...]:
        return tuple(self.repair_rows[head][-REPAIRS_SHOWN:])

    def remember(self, remembered: Remembered[Any]) -> None:
        """Store what an audit has read and found. Nothing can have changed since."""
        for row in remembered.rows:
            self.write_audit(row)
        if remembered.cursor:
            lane, cursor = remembered.cursor
            self.lane_cursors[lane] = cursor

    def write_audit(self, row: AuditRow) -> None:
        """Store the row under the next version, and set or remove its pin."""
        stored = self.audit_rows.get(row.head)
        self.audit_rows[row.head] = replace(row, version=stored.version + 1 if stored else 1)
        self.pin_rows[row.head].pop(AUDIT_OWNER, None)
        if row.pin:
            self.pin_rows[row.head][AUDIT_OWNER] = row.pin


def _page(numbers: Iterable[int], after: int, limit: int) -> tuple[int, ...]:
    return tuple(sorted(number for number in numbers if number > after)[:limit])


def _sum_sequences(rows: Iterable[Edge | InboxMessage]) -> SequenceSum:
    consumed = [row.consumed_at_seq for row in rows if row.consumed_at_seq]  # a withdrawn message has 0
    return SequenceSum(len(consumed), sum(consumed))


def _as_parent_edge(edge: Edge) -> ParentEdge:
    digest = None if edge.outcome is None else digest_of_text(edge.outcome)
    is_consumed = edge.consumed_at_seq is not None
    return ParentEdge(edge.child.incarnation, edge.parent, edge.child_key, edge.status, digest, is_consumed)
