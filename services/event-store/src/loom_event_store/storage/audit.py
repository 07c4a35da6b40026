"""The kernel's `AuditView` over the statements of `audit.sql`, and the rows in which audits are stored."""

from __future__ import annotations

import json
from abc import abstractmethod
from collections.abc import Callable
from dataclasses import fields, replace
from typing import Any, TypeVar

from pydantic import TypeAdapter

from loom.ids import ExecutionId, ExecutionRef, Incarnation, Namespace, Sequence, Token
from loom.kernel import calls as c
from loom.kernel.audit.rows import (
    REPAIRS_SHOWN,
    AuditedHead,
    AuditProgress,
    AuditRow,
    ParentEdge,
    Seal,
    SequenceSum,
    Wanted,
    WriteRepair,
)
from loom.kernel.model.events import Event
from loom.kernel.model.heads import Head
from loom.kernel.model.pages import size_of_event
from loom.kernel.model.parks import stored_form
from loom.kernel.model.pins import AUDIT_OWNER
from loom.kernel.model.raw_json import Encoders, RawJson, encode
from loom.kernel.store.digests import digest_of_text
from loom_event_store.storage import rows
from loom_event_store.storage.rows import Parameters, Row

T = TypeVar("T")


class SqlAuditView:
    """The part of `SqlView` that audits read. Lists are passed as JSON, which both databases can take apart."""

    @abstractmethod
    def _first(self, name: str, of: Callable[[Row], T], /, **parameters: Any) -> T | None: ...

    @abstractmethod
    def _all(self, name: str, of: Callable[[Row], T], /, **parameters: Any) -> tuple[T, ...]: ...

    @abstractmethod
    def _page(
        self, name: str, of: Callable[[Row], T], size: Callable[[T], int], /, **parameters: Any
    ) -> tuple[T, ...]: ...

    def number_named(self, namespace: Namespace, execution_id: ExecutionId) -> int | None:
        return self._first("number_named", rows.id_from, namespace=namespace, execution_id=execution_id)

    def numbers_of(self, namespace: Namespace, incarnations: tuple[Incarnation, ...]) -> tuple[int, ...]:
        return self._all("numbers_of", rows.id_from, namespace=namespace, incarnations=json.dumps(incarnations))

    def numbers_in_namespace(self, namespace: Namespace, after: int, limit: int) -> tuple[int, ...]:
        return self._all("numbers_in_namespace", rows.id_from, namespace=namespace, after=after, limit=limit)

    def numbers_in_lane(self, lane: c.AuditLane, after: int, limit: int) -> tuple[int, ...]:
        if lane == "all":
            # Events and findings may have outlived their head, and a head may have lost its events.
            others = self._all("numbers_logged_or_watched", rows.id_from, after=after, limit=limit)
            return tuple(sorted({*self.numbers_in_lane("new", after, limit), *others})[:limit])
        return self._all(f"numbers_in_{lane}", rows.id_from, after=after, limit=limit)

    def numbers_with_findings(self, namespace: Namespace | None, after: int, limit: int) -> tuple[int, ...]:
        return self._all("numbers_with_findings", rows.id_from, namespace=namespace, after=after, limit=limit)

    def subjects(self, numbers: tuple[int, ...]) -> tuple[AuditedHead, ...]:
        return self._all("subjects", _subject_from, numbers=json.dumps(numbers), owner=AUDIT_OWNER) if numbers else ()

    def wanted_events(self, wanted: tuple[Wanted, ...]) -> tuple[tuple[int, Event], ...]:
        return self._page("wanted_events", _event_from, lambda pair: size_of_event(pair[1]), wanted=json.dumps(wanted))

    def parent_edges(self, children: tuple[Incarnation, ...]) -> tuple[ParentEdge, ...]:
        return self._all("parent_edges", _parent_edge_from, children=json.dumps(children))

    def unread_names(self, heads: tuple[int, ...]) -> tuple[tuple[int, str, str | None], ...]:
        return self._all("unread_names", lambda row: (row["head"], row["name"], row["key"]), heads=json.dumps(heads))

    def lane_cursor(self, lane: c.AuditLane) -> int:
        return self._first("lane_cursor", rows.id_from, lane=lane) or 0

    def repairs(self, head: int) -> tuple[c.RepairRecord, ...]:
        return self._all("repairs", _repair_from, head=head, limit=REPAIRS_SHOWN)[::-1]


def _subject_from(row: Row) -> AuditedHead:
    has_head = row["head"] is not None
    return AuditedHead(
        number=row["number"],
        head=_read_head(row) if has_head else None,
        execution=_ref_from(row) if has_head else None,
        stored=_audit_from(row),
        is_pinned=bool(row["is_pinned"]),
        log_end=Sequence(row["log_end"] or 0),
        greatest_grant=Token(row["greatest_grant"] or 0),
        children=row["children"],
        outcomes=SequenceSum(row["outcomes"], int(row["outcomes_total"] or 0)),
        messages=SequenceSum(row["messages"], int(row["messages_total"] or 0)),
        has_unread=bool(row["has_unread"]),
        lost_child=row["lost_child"],
        is_attached=bool(row["is_attached"]),
        has_awaited=bool(row["has_awaited"]),
        approvals=row["approvals"],
        lost_values=row["lost_values"],
    )


def _read_head(row: Row) -> Head | None:
    try:
        return rows.head_from(row)
    except (ValueError, TypeError, RecursionError):
        return None


def _ref_from(row: Row) -> ExecutionRef:
    incarnation = Incarnation(row["incarnation"])
    return ExecutionRef(namespace=row["namespace"], execution_id=row["execution_id"], incarnation=incarnation)


def _event_from(row: Row) -> tuple[int, Event]:
    return row["head"], rows.event_from(row)


def _parent_edge_from(row: Row) -> ParentEdge:
    """Read an edge. Postgres sends the digest of its outcome, and SQLite, which can't compute it, the outcome."""
    digest = row["outcome_digest"] if row["outcome"] is None else digest_of_text(row["outcome"])
    child, is_consumed = Incarnation(row["child_incarnation"]), row["consumed_at_seq"] is not None
    return ParentEdge(child, _ref_from(row), row["child_key"], row["status"], digest, is_consumed)


# --- the tables `audits` and `repairs` --------------------------------------------------------------------------------

_SHORT = Encoders(lambda cls: {field.name: (field.default,) for field in fields(cls)})  # leaves out defaults
_PROGRESS = TypeAdapter(AuditProgress)
_FINDINGS = TypeAdapter(tuple[c.AuditFinding, ...])
_TEXTS = TypeAdapter(tuple[str, ...])


def audit_row(audit: AuditRow) -> Parameters:
    """Return the columns of `audits`, and the reason of the pin, which is None if there must be no pin."""
    progress, waits, pin = audit.progress, None, audit.pin
    if progress is not None and progress.fold.waits:
        waits = encode(list(map(stored_form, progress.fold.waits)))
        progress = replace(progress, fold=replace(progress.fold, waits=()))
    return {
        "head": audit.head,
        "version": audit.version,
        "incarnation": audit.incarnation,
        "is_live": audit.is_live,
        "seq": audit.seal.seq,
        "digest": audit.seal.digest,
        "progress": None if progress is None else _SHORT[AuditProgress](progress),
        "waits": waits,
        "findings": encode(audit.findings) if audit.findings else None,
        "accepted": encode(audit.accepted) if audit.accepted else None,
        "owner": AUDIT_OWNER,
        "reason": pin and pin.reason,
    }


def _audit_from(row: Row) -> AuditRow:
    if row["audit_version"] is None:
        return AuditRow(head=row["number"])
    progress, waits, incarnation = _parse(_PROGRESS, row["progress"]), row["audit_waits"], row["audit_incarnation"]
    if progress is not None and waits is not None:
        progress = replace(progress, fold=replace(progress.fold, waits=rows.waits_in(waits)))
    return AuditRow(
        head=row["number"],
        version=row["audit_version"],
        incarnation=None if incarnation is None else Incarnation(incarnation),
        is_live=bool(row["is_live"]),
        seal=Seal(row["seal_seq"], row["seal_digest"]),
        progress=progress,
        findings=_parse(_FINDINGS, row["findings"]) or (),
        accepted=_parse(_TEXTS, row["accepted"]) or (),
    )


def _parse(adapter: TypeAdapter[T], text: str | None) -> T | None:
    """Return None for a text that can't be read. The audit then reads the log again, and writes a new one."""
    try:
        return None if text is None else adapter.validate_json(text)
    except ValueError:
        return None


def repair_row(write: WriteRepair) -> Parameters:
    """Return the columns of `repairs`."""
    return {"head": write.head, **rows.plain_row(write.record), "findings": encode(write.record.findings)}


def _repair_from(row: Row) -> c.RepairRecord:
    return c.RepairRecord(
        at=row["at"],
        actor=row["actor"],
        findings=_parse(_TEXTS, row["findings"]) or (),
        old_values=None if row["old_values"] is None else RawJson(row["old_values"]),
        reason=row["reason"],
    )
