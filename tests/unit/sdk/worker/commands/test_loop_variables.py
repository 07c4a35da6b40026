"""The bytecode of each Python gives the same targets of `for` loops as the syntax tree.

The drill `versions` also runs this file on the oldest and the newest Python.
"""

import ast
from itertools import product

import pytest

from loom.worker.commands import loop_variables
from tests.fixtures.mutants.rewriting import rewrite

PARTS = (
    "a",
    "b",
    "_",
    "local",
    "*c",
    "*_",
    "(d, _)",
    "[_, _, e]",
    "row.name",
    "rows[local or 0]",
    "rows[1 if a else 2]",
)
TARGETS = [
    target
    for count in (1, 2, 3)
    for parts in product(PARTS, repeat=count)
    if (target := ", ".join(parts)).count("*") < min(count, 2)
]
MANY = ", ".join(f"name{number}" for number in range(300))  # needs EXTENDED_ARG
BODIES = ("body = local", "body = _", "body, other = local, _", "body = 1")
"""The first statement of the loop. Python may merge its first instruction with the target's last one."""
FUNCTION = """
async def function(rows, row):
    a = b = c = d = e = local = _ = None
    for {target} in rows:
        {body}
        await step(lambda: (a, b, c, d, e, body, name299))
"""


def list_differences(target, body):
    """Return the names that only one of bytecode and syntax tree has."""
    tree = ast.parse(FUNCTION.format(target=target, body=body))
    loop = tree.body[0].body[1]
    code = compile(tree, "loop.py", "exec").co_consts[0]
    names = [each for each in ast.walk(loop.target) if isinstance(each, ast.Name)]
    assigned = {each.id for each in names if isinstance(each.ctx, ast.Store)}
    return loop_variables.list_loop_variables(code) ^ (assigned & set(code.co_cellvars))


def test_the_bytecode_has_the_targets_of_the_syntax_tree():
    """A missed target pays the last item again and again. A variable of the body must stay shared."""
    shapes = [(target, BODIES[number % len(BODIES)]) for number, target in enumerate(TARGETS)]
    shapes += product([*PARTS[:4], "_, _, a", "a, local", "a, _, _", "rows[await row], a", MANY], BODIES)

    assert [shape for shape in shapes if list_differences(*shape)] == []


@pytest.mark.parametrize(("old", "new"), [("next_offset = each.argval", "pass"), ("depth <= 0", "False")])
def test_each_guard_is_needed(old, new):
    """Both mutants take a variable of the loop's body for a target."""
    with rewrite(loop_variables, "_list_targets", old, new):
        loop_variables.list_loop_variables.cache_clear()
        found = list_differences("rows[1 if a else 2]", "body = 1") | list_differences("rows[local or 0]", "body = 1")
    loop_variables.list_loop_variables.cache_clear()

    assert found == {"body"}
