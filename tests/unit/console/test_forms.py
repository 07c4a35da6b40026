"""Forms made from the schemas of real workflows, and the values that come out of them."""

import json
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import Enum
from typing import Annotated, Literal

import pytest
from htpy import fragment
from pydantic import BaseModel, BeforeValidator, Field

import loom
from loom.errors import Invalid
from loom.worker.schemas.workflows import describe_workflow
from loom_event_store.console.forms.controls import Controls
from loom_event_store.console.forms.fields import FIELDS_MAX, make_field
from loom_event_store.console.forms.typed import Mistyped, read_value


class Speed(Enum):
    SLOW = 1
    FAST = 2


@dataclass
class Address:
    zip: str
    floor: int = 0


class Box(BaseModel):
    size: Annotated[int, Field(ge=1)] = 1
    lenient: Annotated[int, Field(ge=1), BeforeValidator(abs)] = 1


class Tree(BaseModel):
    name: str = Field(alias="the name")
    below: "Tree | None" = None


@loom.workflow
async def order(
    ctx: loom.Context,
    coupon: str | None,
    note: str = "none",
    count: int = 1,
    weight: float = 1.0,
    price: Decimal | None = None,
    gift: bool = True,
    speed: Speed | None = Speed.SLOW,
    size: Literal["1", "2"] = "1",
    day: date | None = None,
    to: Address | None = None,
    box: Box | None = None,
    tree: Tree | None = None,
    skus: list[str] | None = None,
    either: int | str = 0,
    boxes: list[Box] | None = None,
    stops: list[Address] | None = None,
) -> None:
    """Take an argument of each kind."""


FORM = make_field("a", "Arguments", describe_workflow(order).input_schema.parse())


@pytest.mark.parametrize(
    ("name", "text", "expected"),
    [
        ("note", "007", '"note":"007"'),
        ("note", " null\r\nä ", '"note":" null\\nä "'),
        ("count", " +007 ", '"count":7'),
        ("count", "9" * 30, f'"count":{"9" * 30}'),
        ("box/lenient", "-3", '"box":{"lenient":-3}'),
        ("weight", ".50", '"weight":0.50'),
        ("weight", "1e3", '"weight":1E+3'),
        ("price", "19.90", '"price":"19.90"'),
        ("gift", "false", '"gift":false'),
        ("speed", "2", '"speed":2'),
        ("speed", "null", '"speed":null'),
        ("size", '"2"', '"size":"2"'),
        ("day", "2030-01-31", '"day":"2030-01-31"'),
        ("day", " 2030-01-31 ", '"day":"2030-01-31"'),
        ("skus", "null", '"skus":null'),
        ("boxes", '[{"lenient":-3}]', '"boxes":[{"lenient":-3}]'),
        ("to/zip", "01067", '"to":{"zip":"01067"}'),
        ("tree/the%20name", "oak", '"tree":{"the name":"oak"}'),
        ("skus", '["a",\r\n"b"]', '"skus":["a",\n"b"]'),
        ("either", "17", '"either":17'),
    ],
)
def test_a_field_gives_its_value_and_the_empty_ones_are_left_out(name, text, expected):
    """A required one that may be null is null."""
    empty = {each.name: "" for each in FORM.walk()}

    assert read_value(FORM, {**empty, f"a/{name}": text}) == f'{{"coupon":null,{expected}}}'


@pytest.mark.parametrize(
    ("name", "text", "fault"),
    [
        ("count", "1.5", "count must be a whole number"),
        ("box/size", "0", "size must be at least 1"),
        ("weight", "1,5", "weight must be a number"),
        ("weight", "1e999", "weight must be a number"),
        ("price", "19,90", "price must be a number"),
        ("day", "31.01.2030", "day must be a date"),
        ("day", "86400", "day must be a date"),
        ("gift", "yes", "gift must be one of the choices"),
        ("to/floor", "3", "zip is required"),
        ("either", "abc", "A text needs double quotes"),
        ("either", '1, "gift": false', "isn't valid JSON"),
        ("skus", "[1067]", "skus[0] must be a text"),
        ("boxes", '[{"size":0}]', "boxes[0].size must be at least 1"),
        ("stops", '[{"floor":1}]', "needs the member zip"),
        ("skus", "[NaN]", "has no NaN"),
        ("skus", "[" * 5_000, "nests deeper"),
    ],
)
def test_a_mistyped_field_is_named_with_its_rule(name, text, fault):
    """No other field gets a fault."""
    with pytest.raises(Mistyped) as raised:
        read_value(FORM, {f"a/{name}": text})

    (found,) = raised.value.faults.values()
    assert fault in found


def test_a_list_of_models_names_their_members():
    """Otherwise the reader would have to guess them."""
    assert FORM.members["stops"].hint == "A list of objects with the members zip, floor (optional)."


def test_a_field_that_a_deploy_has_removed_is_not_dropped_silently():
    """The form was opened before."""
    with pytest.raises(Invalid, match="a/discount is gone"):
        read_value(FORM, {"a/discount": "10"})


_DOUBLING = {
    f"d{level}": {"type": "object", "properties": {str(each): {"$ref": f"#/$defs/d{level + 1}"} for each in range(50)}}
    for level in range(30)
}


@pytest.mark.parametrize(
    "schema",
    [
        None,
        [1],
        {"$ref": 5, "type": ["a"], "enum": "x", "anyOf": {}, "description": 7},
        {"$ref": "#/$defs/a", "$defs": {"a": {"$ref": "#/$defs/a"}}},
        {"$ref": "#/$defs/d0", "$defs": _DOUBLING},
        {"type": "object", "properties": {"<b>\ud800/": {"enum": ["<b>", {}], "description": "<b>"}}, "required": 1},
        json.loads('{"enum": [1e999]}'),
    ],
)
def test_any_schema_gives_a_small_form_in_which_text_stays_text(schema):
    """Workers of other engines may publish any JSON."""
    field = make_field("a", "Arguments", schema)

    assert len(list(field.walk())) <= 2 * FIELDS_MAX
    assert "<b>" not in str(fragment[Controls({}, {}).show(field)])
