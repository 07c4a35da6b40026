"""The option `process` of a step: the functions that may have it, and how another process finds them again."""

from __future__ import annotations

import os
import sys
import time
import traceback
from collections.abc import Callable
from types import ModuleType
from typing import Any, NamedTuple

from loom.misuse import misuse
from loom.worker.step_options.routing import why_unroutable

_DEFINED = "_loom_process_steps"
"""The global variable in which a module keeps the functions that its import has given a process, by step."""


class Address(NamedTuple):
    """The location of a step's function. Its own name won't do, because decorators may have wrapped or hidden it."""

    module: str
    """The module whose import defines the step."""
    step: str
    nth: int
    """The number of earlier steps with this name in the module, such as other versions of a job."""
    defined_at_ns: int
    """The time of the definition. A file that is newer has changed under the worker."""


def define(name: str, function: Callable[..., Any], *, has_transaction: bool) -> Address:
    """Remember a step with a process. Raises TypeError if no other process could run the function."""
    if has_transaction:
        raise TypeError(
            f"step {name} can't have both `process` and `transaction`, whose connection is the worker's: "
            "compute in a step with `process`, and write its result in a second step with `transaction`"
        )
    variables = _locate_importing_module()
    if reason := _why_unfit(function, variables):
        raise TypeError(
            f"the step {name} can't have a process, because {reason}: "
            "define it as a function of a module, and pass everything that it needs as arguments"
        )
    namesakes = variables.setdefault(_DEFINED, {}).setdefault(name, [])
    namesakes.append(function)
    return Address(variables["__name__"], name, len(namesakes) - 1, time.time_ns())


def find_function(module: ModuleType, address: Address) -> Callable[..., Any]:
    """Return the step's function in a process that has imported its module. Raises ValueError if it isn't there."""
    namesakes: list[Callable[..., Any]] = vars(module).get(_DEFINED, {}).get(address.step, [])
    if address.nth >= len(namesakes):
        raise misuse(
            f"an import of {module.__file__} doesn't define the step {address.step}, so its process can't find it: "
            "define the step at the top of a module, outside any `if` or function"
        )
    return namesakes[address.nth]


def _locate_importing_module() -> dict[str, Any]:
    """Return the global variables of the innermost module whose top level is running. Empty in other threads."""
    for frame, _ in traceback.walk_stack(sys._getframe()):
        if frame.f_code.co_name == "<module>":
            return frame.f_globals
    return {}


def _why_unfit(function: Callable[..., Any], variables: dict[str, Any]) -> str | None:
    if reason := why_unroutable(function, "another process"):
        return reason
    if "<locals>" in function.__qualname__:
        return "it is defined inside a function, which another process doesn't run"
    if not os.path.isfile(variables.get("__file__") or ""):
        return "it isn't defined in a file that another process could import"
    return None
