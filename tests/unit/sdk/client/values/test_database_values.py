"""Rows, columns and objects of database libraries arrive as standard values, or Loom warns of what they lose."""
# ruff: noqa: D103 - the names say what is shown

import uuid
from dataclasses import dataclass
from functools import cached_property
from typing import Any, ClassVar

import pytest
import sqlalchemy
from asyncpg.pgproto.pgproto import UUID as DriverUUID  # noqa: N811
from pydantic import BaseModel
from sqlalchemy import orm

from loom.client.values import expected, libraries
from loom.client.values.packing import Packer
from loom.client.values.unpacking import warn_once
from loom.errors import UnsupportedValue
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.values import arrive, dissect

ID = uuid.UUID(int=7)


@pytest.fixture(autouse=True)
def forget_warnings():
    warn_once.cache_clear()


class UUID(uuid.UUID):
    """A subclass with its base's name, which can't be made from an instance of the base."""


class Payment(BaseModel):
    id: uuid.UUID


@pytest.mark.parametrize("cls", [DriverUUID, UUID])
def test_a_subclass_with_the_name_of_its_base_arrives_as_the_base(cls):
    sent = cls(str(ID))

    assert dissect(arrive(sent, uuid.UUID)) == dissect(ID)
    assert dissect(arrive([sent], list[uuid.UUID])) == dissect([ID])
    assert dissect(arrive({sent: 1}, dict[uuid.UUID, int])) == dissect({ID: 1})
    assert dissect(arrive(Payment(id=sent), Payment)) == dissect(Payment(id=ID))


def test_a_view_of_bytes_arrives_as_bytes():
    assert arrive({"scan": memoryview(b"\xff")}, Any) == {"scan": b"\xff"}
    with pytest.raises(UnsupportedValue, match="memoryview"):
        arrive(memoryview(b"1234").cast("i"), Any)


def test_a_mapped_dataclass_arrives_with_its_relationships():
    class Table(orm.MappedAsDataclass, orm.DeclarativeBase):
        pass

    class Line(Table):
        __tablename__ = "lines"
        id: orm.Mapped[int] = orm.mapped_column(sqlalchemy.ForeignKey("bills.id"), primary_key=True)

    class Bill(Table):
        __tablename__ = "bills"
        id: orm.Mapped[int] = orm.mapped_column(primary_key=True)
        lines: orm.Mapped[list[Line]] = orm.relationship()

    assert arrive(Bill(1, [Line(1)]), Bill).lines == [Line(1)]


class Invoice(BaseModel):
    """SQLModel keeps loaded relationships beside the fields in this way."""

    __sqlmodel_relationships__: ClassVar = {"lines": None}
    id: int | None = None

    def __init__(self, **fields):
        super().__init__(**fields)


@dataclass
class Cart:
    prices: list[int]

    def __post_init__(self):
        self.total = sum(self.prices)

    @cached_property
    def count(self):
        return len(self.prices)


def add(record, **attributes):
    vars(record).update(attributes)
    return record


@pytest.mark.parametrize(
    ("record", "lost"),
    [
        (add(Invoice(id=1), lines=[1, 2]), "lines"),
        (Invoice(id=1), "lines"),
        (add(Payment(id=ID), fee=3), "fee"),
        (add(Cart([1]), total=5), "total"),
    ],
)
def test_a_record_with_data_beside_its_fields_warns(record, lost, caplog):
    arrive([record] * 9, list[type(record)])

    (message,) = caplog.messages
    assert f"{type(record).__name__} is stored as its fields, which lack the attribute {lost}:" in message


@pytest.mark.parametrize("record", [add(Invoice(id=1), lines=[]), add(Cart([1]), count=1, _cache=2, owner=None)])
def test_attributes_that_lose_nothing_cause_no_warning(record, caplog):
    arrive(record, type(record))

    assert caplog.messages == []


def test_an_expired_field_is_refused_with_its_remedy():
    invoice = Invoice(id=1)
    vars(invoice).clear()

    with pytest.raises(UnsupportedValue, match=r"at id: the field has no value.*session\.refresh"):
        arrive(invoice, Invoice)


def test_each_guard_is_needed(caplog):
    with rewrite_in_place(expected.Expected.choose_class, "if is_lost", "if False"), pytest.raises(UnsupportedValue):
        test_a_subclass_with_the_name_of_its_base_arrives_as_the_base(UUID)
    with (
        rewrite_in_place(libraries.list_other_attributes, " + unloaded", ""),
        pytest.raises(ValueError, match="unpack"),
    ):
        test_a_record_with_data_beside_its_fields_warns(Invoice(id=1), "lines", caplog)
    with rewrite_in_place(Packer._warn_of_attributes, "name not in arrived", "True"), pytest.raises(AssertionError):
        test_attributes_that_lose_nothing_cause_no_warning(Cart([1]), caplog)
