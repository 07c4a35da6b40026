"""One response from those of several shards. Rows that a split has left behind don't count."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any, Generic, TypeVar

from loom.kernel import calls as c
from loom.retention.policies import PolicyEffect, PolicyTable, ReadPolicies, WriteDefaultPolicy
from loom_event_store.placements import Placements

A = TypeVar("A")
T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class Answers(Generic[A]):
    """The responses to one call by shard, which include the own one."""

    by_shard: Mapping[str, A]
    placements: Placements

    @property
    def own(self) -> A:
        return self.by_shard[self.placements.own]

    @property
    def all(self) -> list[A]:
        return list(self.by_shard.values())

    def collect(self, items_of: Callable[[A], Iterable[T]], namespace_of: Callable[[T], str]) -> tuple[T, ...]:
        """Return the items of all shards, each from the shard that owns its namespace."""
        found = ((shard, item) for shard, answer in self.by_shard.items() for item in items_of(answer))
        return tuple(item for shard, item in found if self.placements.locate(namespace_of(item)) == shard)


def _merge_namespaces(answers: Answers[c.Namespaces]) -> c.Namespaces:
    return c.Namespaces(items=tuple(sorted(answers.collect(lambda each: each.items, str))))


def _merge_queues(answers: Answers[c.Queues]) -> c.Queues:
    items = answers.collect(lambda each: each.items, lambda item: item.namespace)
    return c.Queues(
        now=answers.own.now,
        items=tuple(sorted(items, key=lambda item: (item.namespace, item.queue))),
        hint_since=min((each.hint_since for each in answers.all if each.hint_since is not None), default=None),
    )


def _merge_needs(answers: Answers[c.Needs]) -> c.Needs:
    gates = {gate.name: gate for each in answers.all for gate in each.gates}  # several shards may report the same gate
    return c.Needs(
        now=answers.own.now,
        items=answers.collect(lambda each: each.items, lambda need: need.namespace),
        others=" ".join(f"Shard {shard}: {each.others}" for shard, each in answers.by_shard.items()),
        other_failures=answers.collect(lambda each: each.other_failures, lambda group: group.namespace),
        is_partial=any(each.is_partial for each in answers.all),
        gates=tuple(gates.values()),
    )


def _merge_accepted(answers: Answers[c.FindingsAccepted]) -> c.FindingsAccepted:
    return c.FindingsAccepted(
        accepted=tuple(finding for each in answers.all for finding in each.accepted),
        left=tuple(finding for each in answers.all for finding in each.left),
    )


def _merge_features(answers: Answers[c.Features]) -> c.Features:
    return c.Features(features=list_common(each.features for each in answers.all))


def list_common(features: Iterable[tuple[str, ...]]) -> tuple[str, ...]:
    """Return the gates that are on everywhere."""
    return tuple(sorted(set.intersection(*map(set, features))))


def _merge_policies(answers: Answers[PolicyTable]) -> PolicyTable:
    def collect(table_of: Callable[[PolicyTable], Mapping[str, T]]) -> dict[str, T]:
        return dict(answers.collect(lambda each: table_of(each).items(), lambda pair: pair[0]))

    differing = [shard for shard, each in answers.by_shard.items() if each.default != answers.own.default]
    warnings = [warning for each in answers.all for warning in each.warnings]
    warnings += [
        f"the shard {shard} has another default policy: set it again, or correct LOOM_KEEP_*" for shard in differing
    ]
    effect = None
    if answers.own.effect:
        effect = _add_effects([each.effect for each in answers.all if each.effect])
    return replace(
        answers.own,
        namespaces=collect(lambda each: each.namespaces),
        inherited=collect(lambda each: each.inherited),
        workflows=collect(lambda each: each.workflows),
        warnings=tuple(dict.fromkeys(warnings)),
        effect=effect,
    )


def _add_effects(effects: list[PolicyEffect]) -> PolicyEffect:
    return PolicyEffect(
        would_delete=sum(each.would_delete for each in effects),
        pinned=sum(each.pinned for each in effects),
        is_exact=all(each.is_exact for each in effects),
    )


MERGES: dict[type[Any], Callable[[Answers[Any]], Any]] = {
    c.ListNamespaces: _merge_namespaces,
    c.ListQueues: _merge_queues,
    c.ListNeeds: _merge_needs,
    c.AcceptRow: _merge_accepted,
    c.SwitchFeature: _merge_features,
    ReadPolicies: _merge_policies,
    WriteDefaultPolicy: _merge_policies,
}

PAGED = (c.ListAllFindings, c.AuditStore)
"""The pages of these calls go through one shard after the other."""
