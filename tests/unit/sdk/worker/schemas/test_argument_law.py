"""The law of the check of arguments: it refuses no value that a worker accepts."""

import os
from collections import Counter, OrderedDict, deque
from collections.abc import Iterable, Sequence
from dataclasses import make_dataclass
from datetime import datetime, timedelta
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from ipaddress import IPv4Network
from pathlib import Path
from random import Random
from typing import Annotated, Any, Literal, NamedTuple

import pytest
from pydantic import (
    AliasPath,
    Base64Bytes,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    GetPydanticSchema,
    InstanceOf,
    Json,
    OnErrorOmit,
    RootModel,
    Secret,
    SkipValidation,
    WithJsonSchema,
    create_model,
)
from pydantic.json_schema import SkipJsonSchema
from pydantic_core import core_schema
from typing_extensions import TypedDict

import loom
from loom.client.values.converter import Converter, encode_note
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.replay_flags import rules_of
from loom.kernel.store.argument_check import check_arguments
from loom.worker.earlier.values import EarlierConverter
from loom.worker.schemas import workflows as schemas


def model(annotation=int, default=..., **config):
    """Return a model with the one field `count`."""
    return create_model("Model", __config__=ConfigDict(**config), count=(annotation, default))


class Size(Enum):
    SMALL = 1

    @classmethod
    def _missing_(cls, value):
        return cls.SMALL


class Point(NamedTuple):
    count: int


class Posing(BaseModel):
    count: int = 0

    @classmethod
    def __get_pydantic_json_schema__(cls, schema, handler):
        return {"type": "string"}


class Hiding(BaseModel, extra="forbid"):
    count: int = 0
    counts: SkipJsonSchema[int] = 0


TWO_FACED = core_schema.json_or_python_schema(core_schema.str_schema(), core_schema.any_schema())

TYPES = [
    *(int, str, bytes, Base64Bytes, Decimal, Fraction, complex, datetime, timedelta, Path, IPv4Network, Any),
    *(Size, Enum("Pair", {"A": [1, 2], "B": "a"}), Literal[1, "a"], Point, Posing, Hiding, os.DirEntry),
    *(set[int], tuple[()], tuple[int, ...], deque[int], Counter[str], OrderedDict[str, int], Iterable[str]),
    *(Json[list[int]], Secret[list[int]], RootModel[list[int]], InstanceOf[dict], SkipValidation[list[int]]),
    list[OnErrorOmit[int]],
    list[int] | SkipJsonSchema[None],
    int | SkipJsonSchema[list[int]],
    Annotated[list[int], WithJsonSchema({"type": "string"})],
    Annotated[int, WithJsonSchema({"type": "array"})],
    Annotated[list[Any], BeforeValidator(lambda value: [value])],
    Annotated[str, GetPydanticSchema(lambda *_: TWO_FACED)],
    model(),
    model(int, 0),
    model(OnErrorOmit[int] | None, None),
    model(list[int], Field(json_schema_extra={"type": "string"})),
    model(int, Field(alias="a"), validate_by_alias=False, validate_by_name=True),
    model(int, Field(validation_alias=AliasPath("a", 0))),
    model(int, 0, json_schema_extra={"required": ["count"]}),
    model(int, 0, json_schema_mode_override="serialization", json_schema_serialization_defaults_required=True),
]

VALUES = [
    *(None, True, 1, 1.5, "", "a", "1", "[1]", "10.0.0.0/8", [], [1], [1, 2], ["a"], [[1]], [{}], [0, [1], 2]),
    *(["10.0.0.0", 8], {}, {"count": 1}, {"counts": 1}, {"count": [1]}, {"a": 1}, {"a": [1]}, {"base64": "/w=="}),
]

NESTS = [
    (lambda inner: list[inner], lambda value: [value]),
    (lambda inner: Sequence[inner], lambda value: [value, value]),
    (lambda inner: tuple[int, inner], lambda value: [1, value]),
    (lambda inner: dict[str, inner], lambda value: {"a": value}),
    (lambda inner: inner | None, lambda value: value),
    (lambda inner: model(list[str]) | inner, lambda value: value),
    (model, lambda value: {"count": value}),
    (lambda inner: make_dataclass("Data", [("count", inner)]), lambda value: {"count": value, "other": 1}),
    (
        lambda inner: TypedDict("Typed", {"count": inner, "again": inner}),
        lambda value: {"count": value, "again": value},
    ),
]
"""Ways to put a type into another one, and its values likewise."""


def draw_cases(seed):
    """Yield each type with all values, alone and within up to three others."""
    random = Random(seed)
    for annotation in TYPES:
        yield annotation, VALUES
        values = VALUES
        for nest_type, nest_value in random.choices(NESTS, k=random.randint(1, 3)):
            annotation, values = nest_type(annotation), [*map(nest_value, values)]
        yield annotation, values


def make_workflow(annotation):
    """Return a workflow with one parameter."""

    async def take(ctx, value): ...

    take.__annotations__ = {"value": annotation}
    return loom.workflow(take, constraints=True)


def receive(workflow, value, converter=None, types=None):
    """Return the argument that a worker makes of the value."""
    converter = converter or Converter(has_codec=False, warns=False)
    form = converter.parse(RawJson.of([value]))
    return converter.unpack_input(workflow.function, form, types, constraints=True)[0][0]


def judge(seed):
    """Yield the type and the value of each case, whether a worker accepts it, and the faults that the check finds."""
    for annotation, values in draw_cases(seed):
        workflow = make_workflow(annotation)
        schema = schemas.describe_workflow(workflow).input_schema.parse()
        for value in values:
            faults = check_arguments(schema, [value], {}).faults
            try:
                receive(workflow, value)
            except Exception:
                yield annotation, value, False, faults
            else:
                yield annotation, value, True, faults


def test_the_check_accepts_whatever_a_worker_accepts():
    """It must still refuse much of the rest, or it would keep the law by doing nothing."""
    cases = [*judge(seed=1)]

    assert [case for case in cases if case[2] and case[3]] == []
    assert sum(is_accepted for _, _, is_accepted, _ in cases) > 400
    assert sum(bool(faults) for *_, faults in cases) > 400


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize(
    "mutant",
    [
        (schemas, "may_accept_more", lambda *_: False),
        (schemas._Generator, "_add_type", lambda self, generated, kind: generated),
        (schemas.WithHiddenChoices, "union_schema", schemas.WithHiddenChoices.__base__.union_schema),
    ],
    ids=lambda mutant: mutant[1],
)
def test_a_mutant_breaks_the_law(mutant, monkeypatch):
    """Negative control."""
    monkeypatch.setattr(*mutant)

    assert any(is_accepted and faults for _, _, is_accepted, faults in judge(seed=1))


def test_bytes_arrive_in_the_form_in_which_results_show_them():
    """An object stays one where it may. Executions under way keep their rules, by which a typed object is a text."""
    encoded, typed = {"base64": "/w=="}, encode_note({"items": {"0": {"text": "typed"}}})

    assert receive(make_workflow(model(list[bytes])), {"count": [encoded, "a"]}).count == [b"\xff", b"a"]
    assert receive(make_workflow(bytes | dict[str, str]), encoded) == encoded
    assert receive(make_workflow(bytes), encoded, EarlierConverter(rules_of(7), has_codec=False), typed) == b"\xff"
    assert receive(make_workflow(bytes), encoded, EarlierConverter(rules_of(4), has_codec=False), typed) == b"typed"
    with pytest.raises(ValueError, match="valid bytes"):
        receive(make_workflow(bytes), {"base64": "/w==!"})
