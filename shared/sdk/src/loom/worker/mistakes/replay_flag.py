"""Commands that depend on `ctx.is_replaying`. A replay would make other commands than the first run."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from types import CodeType, FrameType

from loom.worker.mistakes.code_caches import cache_by_code
from loom.worker.mistakes.findings import Findings, Mistake
from loom.worker.mistakes.own_code import make_location, walk_callers
from loom.worker.mistakes.sources import read_source

_DEPENDS = (
    "this call depends on ctx.is_replaying, so a replay would differ from this run: make the call in either case, "
    "because Loom never repeats a recorded step"
)
_LEAVING = ast.Return | ast.Raise | ast.Continue | ast.Break


def check_command(findings: Findings, frame: FrameType | None) -> None:
    """Report the command that Loom makes in this frame, if the flag decides on its call or its arguments."""
    for caller in filter(findings.own.has, walk_callers(frame)):
        code = caller.f_code
        if _depends(code, caller.f_lasti):
            findings.report(Mistake(_DEPENDS), make_location(code, caller.f_lineno))


@cache_by_code
def _depends(code: CodeType, offset: int) -> bool:
    source = read_source(code.co_filename)
    call = source.locate(ast.Call, code, offset)  # none in the callers of a helper, which may pass the flag on
    around = list(source.walk_outwards(call or source.locate(ast.Await, code, offset)))
    names = _list_copies(around[-1][0]) if around else set()
    inputs = [test for parent, child in around for test in _list_tests(parent, child)]
    return any(_has_flag(each, names) for each in (*inputs, *(ast.iter_child_nodes(call) if call else ())))


def _list_tests(parent: ast.AST, child: ast.AST) -> Iterator[ast.AST]:
    """Yield the expressions of the parent that decide whether its child runs."""
    if isinstance(parent, ast.If | ast.While | ast.IfExp) and child is not parent.test:
        yield parent.test
    for _, siblings in ast.iter_fields(parent):
        for earlier in siblings[: siblings.index(child)] if isinstance(siblings, list) and child in siblings else ():
            if isinstance(parent, ast.BoolOp):
                yield earlier
            elif isinstance(earlier, ast.If) and isinstance(earlier.body[-1], _LEAVING):
                yield earlier.test


def _list_copies(function: ast.AST) -> set[str]:
    """Return the variables that get the flag or its negation."""
    assignments = (each for each in ast.walk(function) if isinstance(each, ast.Assign))
    plain = (each for each in assignments if isinstance(each.value, ast.Attribute | ast.UnaryOp))
    return {ast.unparse(each.targets[0]) for each in plain if _has_flag(each.value, set())}


def _has_flag(node: ast.AST, copies: set[str]) -> bool:
    """Return whether the expression reads the flag or a variable in `copies`.

    Calls and lambdas don't count, because a helper may use the flag only for its logs.
    """
    match node:
        case ast.Attribute(attr="is_replaying"):
            return True
        case ast.Name(name):
            return name in copies
        case ast.Lambda() | ast.Call():
            return False
    return any(_has_flag(each, copies) for each in ast.iter_child_nodes(node))
