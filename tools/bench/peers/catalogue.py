"""The value of the shape `models`."""

from __future__ import annotations

from pydantic import BaseModel, TypeAdapter

ARTICLES = 1_000  # about 100 KB of JSON


class Article(BaseModel):
    """A flat model."""

    number: int
    name: str
    cents: int
    in_stock: bool


CATALOGUE = TypeAdapter(list[Article])


def make_catalogue(workflow: str) -> list[Article]:
    """Return articles that no other workflow has, so that no system can store them only once."""
    return [
        Article(number=number, name=f"article {number} of {workflow}".ljust(46, "."), cents=990, in_stock=True)
        for number in range(ARTICLES)
    ]
