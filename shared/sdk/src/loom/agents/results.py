"""Records results whose classes no annotation names, such as the artifact of a tool, so that they keep their types.

Only models, dataclasses, enums and named tuples are restored, and only from classes that the worker has loaded.
"""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Iterator, Mapping
from enum import Enum
from typing import Any

from loom.client.values.members import StoredNames
from loom.client.values.packing import Packer, SecretRefused
from loom.client.values.parameters import MeaningChanged
from loom.client.values.plain import TOO_DEEP
from loom.client.values.records import is_record_class
from loom.client.values.unpacking import OPEN, Restorer
from loom.errors import UnsupportedValue
from loom.worker.context import current_context
from loom.worker.event_loop.loop import WorkflowLoop


def pack_result(value: object) -> dict[str, Any]:
    """Return JSON values with the member `value`. Raises UnsupportedValue if the value wouldn't come back whole."""
    packer = Packer(has_codec=False)
    try:
        form, note = packer.describe_whole(value)
    except RecursionError:
        raise UnsupportedValue(TOO_DEEP) from None
    except SecretRefused:
        raise UnsupportedValue("it has a secret, which Loom doesn't record for agents: return its name") from None
    for cls in packer.classes.values():
        if not _has_data(cls):
            raise UnsupportedValue(f"Loom can't restore a {cls.__name__}: use a standard type or a model for it")
    if packer.has_losses:
        packer.restore_on_trial(form, note)
    return {"value": form, "note": note, "classes": list(packer.classes)} if note else {"value": form}


def unpack_result(record: Mapping[str, Any]) -> Any:
    """Return the value. Raises UnsupportedValue if one of its classes isn't loaded, or has changed its meaning."""
    classes = {name: _find_class(name) for name in record.get("classes", ())}
    note = record.get("note", {})
    workflow, names = current_context(), None
    if workflow is None or workflow._commands.converter.follows_names:
        names = StoredNames(note.get("names", {}), is_secret=True)
    try:
        return Restorer(classes, names).restore(record["value"], note, OPEN)
    except MeaningChanged as error:
        if isinstance(loop := asyncio._get_running_loop(), WorkflowLoop):
            loop.poison = loop.poison or error  # a framework may pass the error to its model
        raise error.about("a tool's result") from None


def _find_class(full_name: str) -> type[Any]:
    """A class may be local to a function, or generic. And a script is `__main__` only for itself."""
    module, _, name = full_name.partition(":")
    if isinstance(cls := getattr(sys.modules.get(module), name, None), type) and _has_data(cls):
        return cls
    found = [cls for cls in _list_loaded(object) if cls.__qualname__ == name and _has_data(cls)]
    found = [cls for cls in found if cls.__module__ == module] or found
    if len({cls.__module__ for cls in found}) != 1:
        raise UnsupportedValue(f"a recorded result has a {module}.{name}: import that class before the agent runs")
    return found[-1]


def _list_loaded(base: type[Any]) -> Iterator[type[Any]]:
    for cls in type.__subclasses__(base):
        if cls.__base__ is base:  # otherwise another of its bases yields it
            yield cls
            yield from _list_loaded(cls)


def _has_data(cls: type[Any]) -> bool:
    return is_record_class(cls) or issubclass(cls, Enum | tuple)
