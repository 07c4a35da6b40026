"""A model that pydantic can only write and read as JSON arrives, too."""

from datetime import datetime
from typing import Annotated
from zoneinfo import ZoneInfo

import pytest
from pydantic import BaseModel, BeforeValidator, PlainSerializer, RootModel, field_serializer, field_validator

import loom
from loom.client.values.plain import make_plain
from tests.fixtures.sdk.scenes import run_in_loom


class Tag(BaseModel, frozen=True):
    name: str


class Tagged(BaseModel):
    tags: frozenset[Tag]


class Shelves(BaseModel):
    by_room: dict[str, list[set[Tag]]]
    at: datetime


class Tags(RootModel[frozenset[Tag]]): ...


class Joined(BaseModel):
    parts: list[int]
    at: datetime

    @field_serializer("parts", when_used="json")
    def join(self, parts):
        return ",".join(map(str, parts))

    @field_validator("parts", mode="before")
    @classmethod
    def split(cls, text):
        return text.split(",")


class Hexadecimal(BaseModel):
    number: Annotated[int, PlainSerializer(hex, when_used="json"), BeforeValidator(lambda text: int(text, 16))]


class Outer(BaseModel):
    joined: list[Joined]
    tagged: Tagged


AT = datetime(2024, 1, 1, tzinfo=ZoneInfo("Europe/Berlin"))
TAGS = frozenset(Tag(name=name) for name in "abcdefgh")
MODELS = [
    Tagged(tags=TAGS),
    Shelves(by_room={"hall": [set(TAGS)]}, at=AT),
    Tags(TAGS),
    Joined(parts="1,2", at=AT),
    Hexadecimal(number="ff"),
    Outer(joined=[Joined(parts="3", at=AT)], tagged=Tagged(tags=TAGS)),
]


@pytest.mark.parametrize("model", MODELS, ids=lambda model: type(model).__name__)
def test_the_model_arrives_as_an_input_an_argument_and_a_result(model):
    """A time in it keeps its zone."""
    cls = type(model)

    @loom.step
    async def echo(value: cls) -> cls:
        return value

    @loom.workflow
    async def relay(ctx: loom.Context, value: cls) -> cls:
        return await echo(value)

    async def scenario(env):
        env.work(relay)
        return await (await env.client.start(relay, model)).result(timeout=60)

    arrived = run_in_loom(scenario)

    assert arrived == model
    assert getattr(arrived, "at", AT).tzinfo == AT.tzinfo


def test_a_set_of_models_has_the_same_json_in_every_process():
    """Otherwise a replay would find other arguments."""
    names = [{"name": name} for name in "abcdefgh"]

    forms = [make_plain(model) for model in MODELS[:3]]

    assert [forms[0]["tags"], forms[1]["by_room"]["hall"][0], forms[2]] == [names] * 3
