"""The lists of public names, from which the surface and docs/api come, have all that a program can reach."""

from __future__ import annotations

import inspect
import re
import sys
import typing
from collections.abc import Iterator

import pytest

from tests.compatibility.surface import python
from tests.fixtures.documents import list_pages
from tests.fixtures.paths import ROOT
from tools.generate.reference.sources import list_own_bases

OPAQUE = {
    "Chain", "Incarnation", "RawJson", "Token",  # numbers and texts, which programs only compare and pass back
    "StepDecorator", "TransactionDecorator", "JobDecorator", "TransactionJobDecorator",  # only for type checkers
    "Envelope", "TestHook", "TimerStore",  # only Loom's own stores give these to the conformance tests
}  # fmt: skip
"""Classes in the annotations of public names that have no public members."""


def find_named():
    """Return the public objects that programs import, by their paths."""
    modules = python.list_named()
    return {f"{module.__name__}.{name}": getattr(module, name, None) for module, names in modules for name in names}


def list_given(value) -> Iterator[tuple[object, dict]]:
    """Yield the annotations of the results and attributes of a function or class, each with the names of its module."""
    if inspect.isfunction(value):
        for form in typing.get_overloads(value) or [value]:
            yield form.__annotations__.get("return"), inspect.unwrap(form).__globals__
    elif inspect.isclass(value):
        for name in python.list_members(value):
            member = inspect.getattr_static(value, name, None)
            yield from list_given(getattr(member, "fget", member))
            for base in list_own_bases(value):
                module = sys.modules.get(base.__module__)  # that for OpenAI's SDK may only be imported for a moment
                yield inspect.get_annotations(base).get(name), vars(module) if module else {}


def list_unlisted() -> set[str]:
    """Return the names of the classes of the SDK that programs get from public names, and that aren't public."""
    public = [*find_named().values(), *python.find_returned()]
    given = [
        getattr(names.get(module), word, None) if module else names.get(word)
        for value in public
        for annotation, names in list_given(value)
        for module, word in re.findall(r"(?:(\w+)\.)?([A-Z]\w+)", str(annotation))
    ]
    own = [cls for cls in given if inspect.isclass(cls) and cls.__module__.startswith("loom.")]
    return {cls.__name__ for cls in own if cls not in public}


def test_every_class_that_a_public_call_returns_is_public() -> None:
    """If this fails, add the class to `RETURNED`, and run `make reference`."""
    assert list_unlisted() == OPAQUE


def test_a_forgotten_class_is_noticed(monkeypatch: pytest.MonkeyPatch) -> None:
    """Negative control: `Client.firings` yields this one."""
    monkeypatch.setitem(python.RETURNED, "loom.client", set(python.RETURNED["loom.client"]) - {"Firing"})

    assert list_unlisted() == OPAQUE | {"Firing"}


def test_every_listed_name_exists() -> None:
    """The recorder skips a missing name, because an older release may lack it. So it would skip a typo, too."""
    returned = [name for names in python.RETURNED.values() for name in names]

    assert [path for path, value in find_named().items() if value is None] == []
    assert [cls.__name__ for cls in python.find_returned()] == returned


def test_the_manual_and_the_examples_only_import_public_names() -> None:
    """Programs copy their imports."""
    files = [ROOT / "README.md", *list_pages(), *ROOT.glob("examples/**/*.py")]
    lines = re.findall(r"^\s*from (loom[\w.]*) import ([\w, ]+)", "\n".join(f.read_text("utf-8") for f in files), re.M)
    imported = {f"{module}.{name.split()[0]}" for module, names in lines for name in names.split(",")}

    assert "loom.flow.Limit" in imported
    assert imported - find_named().keys() == python.NEED_SETTINGS
