"""The parts of a split value that need a look of their own, in the order of a walk.

The order decides which error is reported, when an iterator is read, and how the log lists enums and classes.
"""

from __future__ import annotations

import math
from collections.abc import Callable
from operator import itemgetter
from typing import Any

from loom.client.values.columns.kinds import Column, Members, Others, Path, Records
from loom.errors import UnsupportedValue

_AFTER_PARTS = (math.inf, "")


def visit(
    whole: Column,
    walk: Callable[[Any], Any],
    *,
    on_members: Callable[[Members], None] | None = None,
    on_records: Callable[[Records], None] | None = None,
) -> dict[Others, list[Any]]:
    """Return what `walk` makes of each value that is left to it. An UnsupportedValue gets the path of that value.

    In between, report each column of members at its first member, and each column of records after its first record.
    """
    results: dict[Others, list[Any]] = {}
    stops: list[tuple[Path, Column, Any]] = []
    for column in whole.list_columns():
        if type(column) is Others:
            results[column] = []
            stops += [(column.locate(index), column, value) for index, value in enumerate(column.values)]
        elif type(column) is Members and on_members:
            stops.append((column.locate(0), column, on_members))
        elif type(column) is Records and on_records:
            stops.append(((*column.locate(0), _AFTER_PARTS), column, on_records))
    # In the order of the whole value, so that errors and notes are the same as without columns.
    stops.sort(key=itemgetter(0))
    for path, column, subject in stops:
        if type(column) is not Others:
            subject(column)
            continue
        try:
            results[column].append(walk(subject))
        except UnsupportedValue as error:
            error.path[:0] = [key for _, key in path]
            raise
    return results
