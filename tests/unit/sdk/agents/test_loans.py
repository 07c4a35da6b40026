"""A step that borrows an agent's `deps` may use its clients, but not change its data."""

import asyncio
import logging
import sqlite3
import threading
from collections import defaultdict, deque
from contextlib import closing
from dataclasses import dataclass, field
from datetime import UTC, datetime
from decimal import Decimal
from functools import cached_property
from types import SimpleNamespace
from typing import Any, NamedTuple

import pytest
from pydantic import BaseModel, PrivateAttr

from loom.agents.loans import Loan


class Customer(BaseModel, extra="allow"):
    name: str = "Ada"
    _visits: int = PrivateAttr(0)


class Basket:
    def __init__(self, owner=None):
        self._items = [Decimal(1), datetime(2027, 1, 1, tzinfo=UTC), len]
        self.owner = owner


class Slotted:
    __slots__ = ("count", "later")

    def __init__(self):
        self.count = 0


class Pair(NamedTuple):
    left: list
    right: Any


class Api:
    def __init__(self):
        self.lock = threading.Lock()
        self.calls = 0


class Lazy:
    connection = None


@dataclass
class Cache:
    entries: dict = field(default_factory=dict)

    def close(self):
        pass


@dataclass(frozen=True, slots=True)
class Session:
    api: Api = field(default_factory=Api)
    notes: list = field(default_factory=list)


@dataclass
class Deps:
    total: int = 1000
    cart: list = field(default_factory=lambda: [{"cents": 1}])
    tags: set = field(default_factory=set)
    groups: dict = field(default_factory=lambda: defaultdict(list))
    recent: deque = field(default_factory=deque)
    data: bytearray = field(default_factory=lambda: bytearray(b"a"))
    customer: Customer = field(default_factory=Customer)
    basket: Basket = field(default_factory=Basket)
    slotted: Slotted = field(default_factory=Slotted)
    pair: Pair = field(default_factory=lambda: Pair([], threading.Lock()))
    session: Session = field(default_factory=Session)
    space: Any = field(default_factory=SimpleNamespace)
    lazy: Lazy = field(default_factory=Lazy)
    cache: Cache = field(default_factory=Cache)
    queue: asyncio.Queue = field(default_factory=asyncio.Queue)
    logger: logging.Logger = field(default_factory=lambda: logging.Logger("shop"))

    @cached_property
    def prices(self):
        return {"tea": 3}


CHANGES = {
    "deps.total += 1": "deps.total",
    "deps.total = 1000.0": "deps.total",
    "deps.cart.append(1)": "deps.cart",
    "deps.cart.clear()": "deps.cart",
    "deps.cart[0]['cents'] = 2": "deps.cart",
    "deps.tags.add('a')": "deps.tags",
    "deps.groups['a'].append(1)": "deps.groups",
    "deps.recent.append(1)": "deps.recent",
    "deps.data[0] = 0": "deps.data",
    "deps.customer.name = 'Grace'": "deps.customer.name",
    "deps.customer.age = 3": "deps.customer",
    "deps.customer._visits += 1": "deps.customer",
    "deps.basket._items.pop()": "deps.basket._items",
    "deps.basket.owner = 'Ada'": "deps.basket.owner",
    "deps.slotted.count = 1": "deps.slotted.count",
    "deps.slotted.later = 1": "deps.slotted.later",
    "deps.pair.left.append(1)": "deps.pair",
    "deps.session.notes.append(1)": "deps.session.notes",
    "deps.space.new = 1": "deps.space.new",
    "deps.new = 1": "deps.new",
    "deps.cache = None": "deps.cache",
    "deps.total = int('1000')": None,
    "deps.prices": None,
    "deps.session.api.calls += 1": None,
    "deps.lazy.connection = threading.Lock()": None,
    "deps.cache.entries['a'] = 1": None,
    "deps.queue.put_nowait(1)": None,
    "deps.logger.isEnabledFor(10)": None,
}


@pytest.mark.parametrize("statement", CHANGES)
def test_a_change_of_data_is_located_and_one_of_a_client_is_not(statement):
    """The path names attributes but no keys, which may be private."""
    loan = Loan({"deps": Deps()})

    exec(statement, {"threading": threading, **loan.values})

    assert loan.locate_change() == CHANGES[statement]


def test_data_is_copied_and_other_objects_keep_their_identity():
    """The workflow's own changes aren't the step's."""
    with closing(sqlite3.connect(":memory:")) as connection:
        deps = Deps(cart=[connection], groups={Basket(): 1})
        loan = Loan({"deps": deps})
        lent = loan.values["deps"]

        deps.cart.append("added by the workflow while the step runs")

        assert lent.cart == [connection]
        assert (lent.basket, lent.session.api, lent.groups) == (deps.basket, deps.session.api, deps.groups)
        assert lent.cache is deps.cache
        assert loan.locate_change() is None


def test_deps_of_an_ordinary_class_are_watched_although_they_hold_a_client():
    """Holding clients is what `deps` are for."""
    loan = Loan({"deps": Basket(owner=Api())})

    loan.values["deps"].owner.calls += 1
    assert loan.locate_change() is None
    loan.values["deps"]._items.append(1)
    assert loan.locate_change() == "deps._items"


def test_deps_may_contain_themselves():
    """Each object is visited once."""
    deps = Deps()
    deps.cart.append(deps)
    deps.basket.owner = deps.basket
    loan = Loan({"deps": deps})

    assert loan.values["deps"].cart[1] is loan.values["deps"]
    assert loan.locate_change() is None


@pytest.mark.parametrize("deps", [None, "Ada", 7, float("nan"), object(), Deps, threading.Lock()])
def test_deps_may_be_anything(deps):
    """A value without members is passed as it is."""
    loan = Loan({"deps": deps})

    assert loan.values["deps"] is deps
    assert loan.locate_change() is None
