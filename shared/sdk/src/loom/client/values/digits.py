"""JSON numbers with more digits than a float keeps, such as `1.10`. Other programs may send them for a Decimal."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

from loom.client.values.expected import Expected


class Digits(float):
    """A parsed number, with its text."""

    text: str

    def __init__(self, text: str) -> None:
        self.text = text


def resolve_digits(form: Any, expected: Expected) -> Any:
    """Return parsed JSON in which all Digits have become a Decimal if only that is expected, and otherwise a float."""
    if isinstance(form, Digits):
        return Decimal(form.text) if Decimal in expected.classes and float not in expected.classes else float(form)
    if isinstance(form, list):
        return [resolve_digits(item, expected.at(index)) for index, item in enumerate(form)]
    if isinstance(form, dict):
        return {key: resolve_digits(item, expected.at(key)) for key, item in form.items()}
    return form
