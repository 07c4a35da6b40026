"""The SQL functions of local children, early inputs and metas: the contract notices the loss of each guard."""

from importlib.resources import files

import asyncpg
import pytest

from loom_conformance import Subject, early_inputs, records
from loom_conformance import local_children as cases
from loom_conformance.checks import Broken
from loom_conformance.harness import Harness
from loom_event_store.postgres.store import PostgresEventStore
from tests.fixtures.event_stores import migrated_database

FUNCTIONS = files("loom_event_store.postgres") / "functions"
FILES = ("take_outcomes_v1.sql", "with_local_children_v1.sql", "with_early_inputs_v1.sql", "with_metas_v1.sql")
SOURCE = "".join((FUNCTIONS / name).read_text() for name in FILES)
GUARDS = {
    "h.queue = own_queue": cases.only_plain_children_are_claimed,
    "h.replay <= given.replay": cases.only_plain_children_are_claimed,
    'num_nonnulls(h."group", h.priority, h.not_before) = 0': cases.only_plain_children_are_claimed,
    "NOT needs_lanes(given.namespace, own_queue, instant())": cases.no_child_overtakes_a_priority,
    "hint.body::json->>'parent_incarnation' = child.parent_incarnation::text": (
        cases.only_hints_for_the_own_worker_are_left_out
    ),
    " consumed_at_seq IS NULL": cases.an_append_of_outcomes_returns_them,
    "cardinality(copies) = cardinality(keys)": cases.an_append_of_outcomes_returns_them,
    "status = 'running'": early_inputs.a_parked_execution_takes_no_early_input,
    "coalesce(rules, replay) >= 3": early_inputs.a_log_with_older_rules_takes_no_early_input,
    "message_id = early.message_id": early_inputs.an_input_that_has_not_come_is_refused,
    "status <> 'open'": early_inputs.an_input_that_has_not_come_is_refused,
    "m.consumed_at_seq IS NULL": early_inputs.a_withdrawn_message_is_refused,
    "e.consumed_at_seq IS NULL": early_inputs.an_input_is_consumed_once,
    "written.payload = expected": early_inputs.a_forged_input_is_refused,
    "written.types IS NOT DISTINCT FROM copied.types": early_inputs.a_forged_input_is_refused,
    "ordinality = ANY (made)": records.a_retried_or_refused_append_writes_no_meta,
}
MERGES = {
    "stored.version, 0": "0",
    "stored.meta, ": "",
    "stored.tags, ": "",
    ", stored.state": "",
    "stored.state), '')": "stored.state), 'no state')",
    "excluded.fence": "metas.fence",
}
MUTANTS = [
    *(pytest.param(case, guard, " true", id=guard) for guard, case in GUARDS.items()),
    *(pytest.param(records.the_meta_of_an_append_keeps_what_it_leaves_out, *edit) for edit in MERGES.items()),
]


@pytest.mark.exhaustive(for_release=True)
@pytest.mark.parametrize(("case", "guard", "wrong"), MUTANTS)
async def test_each_guard_is_needed(postgres, case, guard, wrong):
    """The case passes with the guard, and fails without it."""

    async def read_hints():
        return tuple(envelope for _, envelope in await store.read_outbox(0, 1000))

    async with migrated_database(postgres) as database:
        owner, store = await asyncpg.connect(database.owner), await PostgresEventStore.open(database.application)
        hook = await PostgresEventStore.open(database.owner)
        subject = Subject(name="postgres", store=store, read_hints=read_hints, hook=hook)
        await case(Harness(subject, "whole"))

        await owner.execute(SOURCE.replace(guard, wrong))

        with pytest.raises(Broken):
            await case(Harness(subject, "broken"))
        await store.close()
        await hook.close()
        await owner.close()
