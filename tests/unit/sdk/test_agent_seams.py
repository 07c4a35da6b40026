"""The parts of the adapters for the OpenAI Agents SDK and LangChain that need neither framework."""

import json
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from typing import Any, Generic, TypeVar

import pytest
from pydantic import BaseModel, SecretStr

from loom.agents.results import pack_result, unpack_result
from loom.agents.seams import Seams, refuse
from loom.errors import NotReplaySafe, UnsupportedValue
from tests.fixtures.sdk.agent_runs import run_in_loom

T = TypeVar("T")


class Box(BaseModel, Generic[T]):
    content: T


class Shout(str):
    """A class whose constructor might do anything."""


def test_a_result_keeps_classes_that_no_annotation_names():
    """Neither class is an attribute of its module."""

    @dataclass
    class Local:
        anything: Any

    value = {"found": Local((Box[date](content=date(2030, 1, 1)), b"\xff"))}

    assert unpack_result(json.loads(json.dumps(pack_result(value)))) == value


def test_a_result_that_would_not_come_back_is_refused():
    """Each would otherwise arrive as something else, or fail in a way that is retried."""
    cycle = []
    cycle.append(cycle)

    for value in (object(), Shout("a"), Box(content=SecretStr("a")), cycle):
        with pytest.raises(UnsupportedValue):
            pack_result(value)


@pytest.mark.parametrize("name", ["shop:NoSuchClass", f"{__name__}:Shout"])
def test_a_record_only_names_loaded_classes_of_data(name):
    """An event log causes no import, and calls no other constructor."""
    with pytest.raises(UnsupportedValue, match="import that class"):
        unpack_result({"value": "a", "note": {"class": [name]}, "classes": [name]})


def test_an_untested_minor_version_is_refused_unless_the_user_allows_it():
    """Pytest stands for the framework."""
    major, minor = pytest.version_tuple[:2]
    same, other = (Seams(package="json", modules=("tool",), tested={"pytest": f"{major}.{it}"}) for it in (minor, 99))

    same.install()
    other.install(allow_untested=True)
    with pytest.raises(ImportError, match=f"isn't tested with pytest {pytest.__version__}"):
        other.install()


def test_a_refusal_blocks_even_if_it_is_caught():
    """Frameworks turn exceptions into text."""

    async def program():
        with suppress(NotReplaySafe):
            refuse("a shell", "a step")

    assert "a shell is not replay-safe" in run_in_loom(program)[0].reason
