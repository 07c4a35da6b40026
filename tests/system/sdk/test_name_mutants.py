"""Each guard of stored names has a test that fails without the guard."""
# ruff: noqa: D103 - the names say what is shown

from functools import partial

import pytest

from loom.agents import results
from loom.client.values import converter, members, parameters, storage, unpacking
from loom.errors import ExecutionFailed
from loom.worker.commands import routed_calls
from loom.worker.commands.fingerprints import Fingerprint
from loom.worker.replay.main_task import MainTask
from loom.worker.step_options import declared_errors
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.last_rules import under_last_rules
from tests.unit.sdk.client.values import test_names as n
from tests.unit.sdk.client.values import test_names_law as law


def blocks(before, call, after):
    return partial(n.test_arguments_follow_their_names, before=before, call=call, after=after, expected="may reach")


def renumbers(expression, is_old_log=False):
    test = n.test_a_renumbered_member_blocks_until_it_has_its_value_again
    return partial(test, expression=expression, is_old_log=is_old_log)


def holds(draw):
    return partial(law.test_a_value_keeps_its_meaning_or_the_execution_blocks, draw)


def guessing(test):
    """Run the test under the rules that guess renames. Later ones block in any case."""
    return under_last_rules()(test)


MUTANTS = {
    "positions follow a swap": (
        parameters._has_same_past,
        "return set",
        "return True or set",
        blocks("a, b", "1, 2", "b, a"),
    ),
    "names replace each other": (
        parameters._is_only_shifted,
        "old.locate_name(index)",
        "None",
        blocks("a, b=0", "1", "x=0, a=0"),
    ),
    "a removal shifts": (
        parameters._is_renamed,
        "name not in old.names",
        "True",
        guessing(blocks("a, *, b=0", "1", "b=0")),
    ),
    "an insertion is a rename": (
        parameters._is_renamed,
        "not is_crowded",
        "True",
        guessing(blocks("a, b", "1, 2", "x=0, y=0, b=0")),
    ),
    "keywords block": (parameters._locate_position, "or name in keywords", "", holds(law.draw_input)),
    "a digest is enough": (
        Fingerprint.list_differences,
        "self.locate_old_parameters(details)",
        "None",
        holds(law.draw_step),
    ),
    "a removed member is renamed": (
        members._locate_changed,
        "name not in now",
        "False",
        guessing(holds(law.draw_enum)),
    ),
    "bare values pass": (unpacking.Restorer._build_record, "has_bare_enums(cls)", "False", holds(law.draw_enum)),
    "fields shift": (members._check_fields, "key == position", "True", holds(law.draw_tuple)),
    "an input fails": (
        MainTask._prepare,
        "poison = error",
        "poison = None",
        partial(n.test_each_kind_of_start_blocks_after_a_swap_until_the_code_fits, way=n.start),
    ),
    "a tool's error is caught": (
        results.unpack_result,
        "loop.poison or error",
        "None",
        renumbers("unpack_result(await tool())"),
    ),
    "an attribute is dropped": (
        declared_errors.restore_declared,
        "except MeaningChanged",
        "except ()",
        renumbers("await decline()"),
    ),
    "old logs change": (
        converter.Converter._read_names,
        "self.follows_names",
        "True",
        renumbers("given", is_old_log=True),
    ),
    "routed steps are positional": (
        routed_calls.unpack_arguments,
        'call.get("parameters")',
        "None",
        n.test_a_routed_step_follows_the_names_of_its_caller,
    ),
    "a name is a record": (
        converter.encode_note,
        '"record"',
        '"nothing"',
        n.test_a_recorded_default_stays_with_its_argument,
    ),
    "names take room": (
        storage.Values.write_packed,
        "packed.has_types",
        "packed.types",
        partial(n.test_names_change_nothing_else_in_a_start, size=200_000),
    ),
}


@pytest.mark.exhaustive
@pytest.mark.parametrize("name", MUTANTS)
def test_a_mutant_fails(name):
    function, old, new, test = MUTANTS[name]
    converter._bind.cache_clear()
    try:
        with rewrite_in_place(function, old, new), pytest.raises((AssertionError, ExecutionFailed)):
            test()
    finally:
        converter._bind.cache_clear()
