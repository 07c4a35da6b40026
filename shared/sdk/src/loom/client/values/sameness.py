"""Whether a value has arrived as it was sent. `==` can't tell: it ignores time zones, and compares private data."""

from __future__ import annotations

import operator
import pickle
from collections import deque
from collections.abc import Mapping
from contextlib import suppress
from datetime import UTC, datetime, time
from decimal import Decimal
from typing import Any
from zoneinfo import ZoneInfo

from pydantic import Secret, SecretBytes, SecretStr

from loom.client.values.libraries import unwrap
from loom.client.values.records import is_record, list_excluded, list_unset, read_fields

_MISSING = object()


def is_same(sent: Any, arrived: Any) -> bool:
    """Return whether both have the same type and data. An instance of a standard type's subclass may lose its class."""
    if sent is arrived:
        return True
    if is_record(sent):
        return type(sent) is type(arrived) and not list_changed(sent, arrived)
    if type(sent) is not type(arrived):
        sent = unwrap(sent)
    if not isinstance(sent, type(arrived)) or arrived is _MISSING:
        return False
    match arrived:
        case Mapping():
            return len(sent) == len(arrived) and all(is_same(sent[key], arrived.get(key, _MISSING)) for key in sent)
        case list() | tuple() | deque():
            if len(sent) != len(arrived):
                return False
            # pydantic keeps the items of most lists, and the first check needs no call for each.
            return all(map(operator.is_, sent, arrived)) or all(map(is_same, sent, arrived))
        case set() | frozenset():
            return len(sent) == len(arrived) and _is_same_set(sent, arrived)
        case float() | Decimal() | complex():
            return str(sent) == str(arrived)
        case datetime() | time():
            return _describe_moment(sent) == _describe_moment(arrived) or _has_other_rules(sent, arrived)
        case SecretStr() | SecretBytes() | Secret():
            return is_same(sent.get_secret_value(), arrived.get_secret_value())
    return _is_equal(sent, arrived)


def list_changed(sent: Any, arrived: Any) -> list[str]:
    """Return the fields in which two records differ, also those that are set in only one."""
    before, after = read_fields(sent), read_fields(arrived)
    set_in_one = set(list_unset(sent)).symmetric_difference(list_unset(arrived)).difference(list_excluded(sent))
    return [
        name
        for name in before | after
        if name in set_in_one or not is_same(before.get(name, _MISSING), after.get(name, _MISSING))
    ]


def _is_same_set(sent: Any, arrived: Any) -> bool:
    equal = {item: item for item in arrived}
    return all(
        is_same(item, equal[item]) if item in equal else any(is_same(item, other) for other in arrived) for item in sent
    )


def _describe_moment(value: datetime | time) -> tuple[Any, ...]:
    zone = value.tzinfo
    rules = None if zone is None or zone.utcoffset(None) is not None else str(zone)
    return value.isoformat(), value.fold, rules


def _has_other_rules(sent: datetime | time, arrived: datetime | time) -> bool:
    """Return whether both are one instant in one zone, which has other rules here, as `ctx.scheduled_at` may."""
    if not isinstance(sent, datetime) or not isinstance(arrived, datetime) or sent.tzinfo is arrived.tzinfo:
        return False
    keys = {each.tzinfo.key if isinstance(each.tzinfo, ZoneInfo) else None for each in (sent, arrived)}
    return len(keys) == 1 and None not in keys and sent.astimezone(UTC) == arrived.astimezone(UTC)


def _is_equal(sent: Any, arrived: Any) -> bool:
    """Compare objects of other classes, such as arrays, whose `==` may return anything or only compare identities."""
    with suppress(Exception):
        if (sent == arrived) is True:
            return True
    cls: Any = type(sent)
    if cls.__eq__ is object.__eq__ and hasattr(sent, "__dict__") and not callable(sent):
        return is_same(vars(sent), vars(arrived))
    with suppress(Exception):
        return pickle.dumps(sent) == pickle.dumps(arrived)
    return False
