"""A `Path` from Windows is stored as Linux would store it. The drill `windows` sends real ones between the systems."""

import json
from pathlib import Path, PurePath, PureWindowsPath, WindowsPath
from typing import Annotated, Any

import pytest
from pydantic import BaseModel, ConfigDict, PlainSerializer

from loom.client.values import plain
from loom.worker.commands import captures
from tests.fixtures.mutants.rewriting import rewrite


class OnWindows(WindowsPath):
    """The class of Windows, which Python would refuse to create here."""

    __new__ = PurePath.__new__


class Report(BaseModel):
    file: Any


class Signed(BaseModel):
    """A model that only pydantic can convert to JSON."""

    model_config = ConfigDict(arbitrary_types_allowed=True)
    file: Any
    pen: Annotated[object, PlainSerializer(lambda _: "pen", when_used="json")] = object()


def show(value):
    """Return the parsed JSON of a value."""
    return json.loads(plain.encode_plain(value))


FORMS = {
    "alone": (show, plain, "_convert_scalar"),
    "key": (lambda path: show({path: 1}), plain, "_name_key"),
    "model": (lambda path: show([Report(file=path)]), plain, "_convert_scalar"),
    "model with a serializer": (lambda path: show(Signed(file={path: [path]})), plain, "_align"),
    "model as JSON": (lambda path: plain.dump_as_json(Report(file=path)), plain, "_align"),
    "closure": (lambda path: captures._digest(Report(file=path)), captures, "_format"),
}


@pytest.mark.parametrize("name", FORMS)
def test_a_path_has_the_same_form_on_both_systems(name):
    """Linux would take the backslashes for a part of one file name. The mutant shows that the forms can differ."""
    convert, module, function = FORMS[name]
    expected = convert(Path("reports/a.csv"))

    assert convert(OnWindows(r"reports\a.csv")) == expected
    with rewrite(module, function, ".as_posix()", ".__str__()"):
        assert convert(OnWindows(r"reports\a.csv")) != expected


def test_other_backslashes_stay():
    """On Linux they may be a part of a name, and `PureWindowsPath` asks for the form of Windows."""
    assert show([Path(r"a\b"), PureWindowsPath("a/b")]) == [r"a\b", r"a\b"]
