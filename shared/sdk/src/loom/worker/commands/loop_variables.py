"""The variables of `for` loops that inner functions use, read from the bytecode."""

from __future__ import annotations

import dis
import inspect
from collections.abc import Iterator, Sequence
from functools import lru_cache
from types import CodeType


def find_loop_variables(code: CodeType) -> frozenset[str]:
    """Return the variables of the `for` loops in the caller that has defined this code. Empty without such a caller."""
    frame = inspect.currentframe()
    while frame is not None:
        if any(each is code for each in frame.f_code.co_consts):
            return list_loop_variables(frame.f_code)
        frame = frame.f_back
    return frozenset()


@lru_cache(maxsize=1024)
def list_loop_variables(code: CodeType) -> frozenset[str]:
    """Return the targets of the code's `for` loops that its inner functions use."""
    instructions = list(dis.get_instructions(code))
    names: set[str] = set()
    for index, each in enumerate(instructions):
        if each.opname == "FOR_ITER":
            names.update(_list_targets(instructions[index + 1 :]))
    return frozenset(names)


def _list_targets(instructions: Sequence[dis.Instruction]) -> Iterator[str]:
    """Yield the shared variables that get a value before the loop's next item has left the stack.

    Each Python has other instructions for targets, such as POP_TOP for the first `_` of `for _, _, shop`. The depth of
    the stack is the same in all.
    """
    depth = 1
    next_offset = 0
    for each in instructions:
        if each.offset < next_offset:
            continue
        if each.opname == "STORE_DEREF":
            yield each.argval
        if depth == 1 and each.opname == "STORE_FAST_LOAD_FAST":
            # This instruction assigns the last target, and already begins the loop's body.
            return
        is_jump = each.opcode in dis.hasjrel
        if is_jump:
            # Only one branch of a target like `rows[a or b]` runs, so only one may count.
            next_offset = each.argval
        depth += dis.stack_effect(each.opcode, each.arg, jump=is_jump)
        if depth <= 0:
            return
