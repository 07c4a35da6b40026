"""A form never resets a member of a default, such as `dry_run` in `options: Options = Options(dry_run=True)`."""
# ruff: noqa: B008 - such defaults are the subject

from dataclasses import dataclass

import pytest
from htpy import fragment
from pydantic import BaseModel, Field, SecretStr
from typing_extensions import TypedDict

import loom
from loom.worker.schemas import presets
from loom.worker.schemas import workflows as schemas
from loom_event_store.console.forms import fields
from loom_event_store.console.forms.controls import Controls
from loom_event_store.console.forms.typed import Mistyped, read_value
from tests.fixtures.mutants.mutant import always_false, no_op


class Options(BaseModel):
    dry_run: bool = False
    batch: int = 10
    token: str = Field("", alias="apiToken")
    limit: int | None = 5
    tags: list[str] = Field(default_factory=list)


@dataclass(frozen=True)
class Size:
    width: int = 1
    height: int = 1


class Job(BaseModel):
    name: str = "job"
    size: Size = Size(height=9)
    made: Size = Field(default_factory=lambda: Size(height=9))


class Paper(TypedDict, total=False):
    format: str
    copies: int


@loom.workflow
async def purge(
    ctx: loom.Context,
    options: Options = Options(dry_run=True, batch=10, apiToken="s3cret", limit=None, tags=[]),
    maybe: Size | None = Size(height=2),
    plain: Options = Options(),
    none: Options | None = None,
    job: Job = Job(),
    big: Job = Job(size=Size(width=7)),
    paper: Paper = {"format": "A4"},  # noqa: B006
) -> None:
    """Have defaults of each kind."""


def read(typed, schema=None):
    """Return the value of the form, or the names of the fields that it asks for."""
    form = fields.make_field("a", "Arguments", schema or schemas.describe_workflow(purge).input_schema.parse())
    try:
        value = read_value(form, {f"a/{name}": text for name, text in typed.items()})
    except Mistyped as error:
        return [name.removeprefix("a/") for name in error.faults]
    return value and value.parse()


CASES = [
    ({}, {}),
    ({"options/batch": "5"}, ["options/dry_run", "options/apiToken"]),
    (
        {"options/dry_run": "false", "options/apiToken": "t"},
        {"options": {"dry_run": False, "apiToken": "t", "limit": None}},
    ),
    ({"maybe/width": "3"}, ["maybe/height"]),
    ({"plain/batch": "5", "none/batch": "6"}, {"plain": {"batch": 5}, "none": {"batch": 6}}),
    ({"job/name": "x"}, {"job": {"name": "x"}}),
    ({"job/size/width": "3"}, ["job/size/height"]),
    ({"job/made/width": "3"}, ["job/made/height"]),
    ({"big/name": "x"}, ["big/size/width"]),
    ({"big/size/width": "3"}, {"big": {"size": {"width": 3}}}),
    ({"paper/copies": "2"}, ["paper/format"]),
]


@pytest.mark.parametrize(("typed", "expected"), CASES)
def test_a_partly_filled_default_asks_for_the_members_that_it_would_lose(typed, expected):
    """The other members are left out, and get the same value from their class."""
    assert (read(typed) or {}) == expected


def test_the_form_names_these_members_and_the_schema_has_none_of_their_values():
    """A default may be a secret."""
    schema = schemas.describe_workflow(purge).input_schema

    html = str(fragment[Controls({}, {}).show(fields.make_field("a", "Arguments", schema.parse()))])

    assert "also fill in dry_run, apiToken." in html
    assert ("s3cret" in schema, "A4" in schema) == (False, False)


class Login(BaseModel):
    user: str = "guest"
    tries: int = 1
    password: SecretStr = SecretStr("")


class Decision(BaseModel):
    size: Size = Size(height=9)
    login: Login = Login(tries=3, password=SecretStr("s3cret"))


def test_the_form_of_a_decision_keeps_the_defaults_that_its_schema_shows():
    """The stars of a secret aren't its value."""
    schema = Decision.model_json_schema()

    assert read({"size/width": "3"}, schema) == {"size": {"width": 3, "height": 9}}
    assert read({"login/user": "ada"}, schema) == ["login/password"]
    assert read({"login/password": "p"}, schema) == {"login": {"tries": 3, "password": "p"}}


MUTANTS = {
    "the worker outlines no default": (schemas, "outline_default", no_op),
    "every member differs": (presets, "_is_default", always_false),
    "aliases are forgotten": (presets, "_list_aliases", lambda field: []),
    "the form ignores defaults": (fields, "_locate_default", no_op),
}


@pytest.mark.parametrize("name", MUTANTS)
def test_a_mutant_is_noticed(name, monkeypatch):
    """Negative control."""
    monkeypatch.setattr(*MUTANTS[name])

    assert any((read(typed) or {}) != expected for typed, expected in CASES)
