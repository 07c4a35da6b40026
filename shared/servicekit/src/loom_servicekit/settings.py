"""Settings from environment variables, read once into a frozen dataclass that also has the defaults."""

from __future__ import annotations

import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import Field as Member
from dataclasses import fields, is_dataclass
from pathlib import Path
from types import UnionType
from typing import Annotated, Any, Literal, TypeVar, Union, get_args, get_origin, get_type_hints
from urllib.parse import urlsplit

from pydantic import AfterValidator, Field, TypeAdapter, ValidationError

from loom.kernel.model.times import FORMS, UNITS_MS, parse_duration
from loom.old_spellings import respell_settings
from loom.text_files import decode_text

Settings = TypeVar("Settings")

Pooler = Literal["session", "transaction"]
"""`transaction`: a pooler may use another server connection for each transaction, so no statement stays prepared."""


def _check_url(text: str) -> str:
    try:
        parts = urlsplit(text)
        is_one = parts.scheme in ("http", "https") and bool(parts.hostname) and parts.port != 0
    except ValueError:
        is_one = False
    if not is_one:
        raise ValueError(
            "not a service URL: use the form http://HOST:PORT"
        )  # without the value: it may contain a password
    return text


Port = Annotated[int, Field(ge=0, le=65_535)]
Milliseconds = Annotated[int, Field(ge=1)]
ServiceUrl = Annotated[str, AfterValidator(_check_url)]

_UNITS = {"ms": "ms", "s": "s", "days": "d"}
"""The last words of durations' names, with the unit of a bare number."""


class SettingsError(ValueError):
    """Some environment variables are missing or invalid. The message has one line for each."""


def read_settings(cls: type[Settings], environ: Mapping[str, str], prefix: str = "LOOM_") -> Settings:
    """Read the settings of `cls`: `port` is LOOM_PORT, `event_bytes` of `limits` is LOOM_LIMITS_EVENT_BYTES.

    The values of a tuple are separated by commas. Flags are 1 and 0, or true and false. An empty variable counts as
    missing. Any value may be in a file, see `Variables`. A duration may have units, as in `30d`. A field is one if its
    name ends in a unit, or if its metadata has a `unit`.

    Raises SettingsError, which lists all invalid settings but never their values, as these may be secrets.
    """
    variables = Variables(respell_settings(environ, SettingsError))
    found = _read(cls, variables, prefix)
    faults = dict.fromkeys(variables.faults)
    while True:
        try:
            settings = TypeAdapter(cls).validate_python(found)
        except ValidationError as error:
            faults |= dict.fromkeys(_faults(error, prefix))
            faulty = {str(fault["loc"][0]) for fault in error.errors() if fault["loc"]} & found.keys()
            if faulty:  # checks across fields only run once every field is valid, so leave the invalid ones out
                found = {name: value for name, value in found.items() if name not in faulty}
                continue
        if faults:
            raise SettingsError("\n".join(faults))
        return settings


def list_variables(cls: type[Any], prefix: str = "LOOM_") -> Iterator[str]:
    """Yield the names of the variables that `read_settings` reads for `cls`, without those of their files."""
    hints = get_type_hints(cls)
    for field in fields(cls):
        kind, variable = _not_none(hints[field.name]), prefix + field.name.upper()
        yield from list_variables(kind, f"{variable}_") if isinstance(kind, type) and is_dataclass(kind) else [variable]


def unit_of(field: Member[Any]) -> str | None:
    """Return the unit of a bare number in this field, or None if the field isn't a duration."""
    return field.metadata.get("unit") or _UNITS.get(field.name.rpartition("_")[2])


class Variables:
    """The environment, in which `LOOM_DB_URL_FILE` may name a file that contains the value of LOOM_DB_URL.

    This is how a mounted secret reaches a service without being in its environment. A variable wins over its file.
    """

    def __init__(self, environ: Mapping[str, str]) -> None:
        self._environ = environ
        self.faults: list[str] = []  # a message for each value that can't be read

    def read(self, name: str) -> str:
        """Return the value without surrounding space; empty if it is missing, or after a fault."""
        value, file = (_trim(self._environ.get(variable, "")) for variable in (name, f"{name}_FILE"))
        return value if value or not file else self._read_file(f"{name}_FILE", Path(file))

    def read_duration(self, name: str, unit: str) -> str:
        """Return the value as a number of `unit`. A bare number is returned as it is."""
        text = self.read(name)
        if not any(map(str.isalpha, text)):
            return text
        ms = parse_duration(text)
        if ms is None:
            return self._refuse(f"{name}: not a valid duration: use the form {FORMS}")
        if ms % UNITS_MS[unit]:
            return self._refuse(f"{name}: must be a multiple of 1{unit}")
        return str(ms // UNITS_MS[unit])

    def _read_file(self, variable: str, file: Path) -> str:
        """Refuse an empty file. A secret that wasn't filled in must not select the default, such as SQLite."""
        try:
            text = _trim(decode_text(file.read_bytes()))
        except OSError as error:
            return self._refuse(
                f"{variable}: the file can't be read ({error.strerror}): check its path and permissions"
            )
        except ValueError as error:
            return self._refuse(f"{variable}: the file {error}")
        return text or self._refuse(f"{variable}: the file is empty: write the value into it, or unset the variable")

    def _refuse(self, fault: str) -> str:
        self.faults.append(fault)
        return ""


def _trim(text: str) -> str:
    """Remove surrounding space, and the byte order mark that a variable has if it was filled from a file."""
    return text.removeprefix("\ufeff").strip()


@contextmanager
def exit_on_faults() -> Iterator[None]:
    """Turn a SettingsError into exit code 2, and print it to stderr."""
    try:
        yield
    except SettingsError as error:
        sys.stderr.write(f"{error}\n")
        raise SystemExit(2) from None


def _read(cls: type[Any], variables: Variables, prefix: str) -> dict[str, Any]:
    hints = get_type_hints(cls)
    found = {field.name: _value(field, hints[field.name], variables, prefix) for field in fields(cls)}
    return {name: value for name, value in found.items() if value is not None}


def _value(field: Member[Any], hint: Any, variables: Variables, prefix: str) -> Any:
    kind, variable = _not_none(hint), prefix + field.name.upper()
    if is_dataclass(kind):
        assert isinstance(kind, type)
        return _read(kind, variables, variable + "_")
    unit = unit_of(field)
    text = variables.read_duration(variable, unit) if unit else variables.read(variable)
    if not text:
        return None
    return [part.strip() for part in text.split(",") if part.strip()] if get_origin(kind) is tuple else text


def _not_none(hint: Any) -> Any:
    if get_origin(hint) in (Union, UnionType):
        return next(kind for kind in get_args(hint) if kind is not type(None))
    return hint


def _faults(error: ValidationError, prefix: str) -> Iterator[str]:
    for fault in error.errors(include_url=False, include_input=False):
        name = prefix + "_".join(str(part).upper() for part in fault["loc"])
        detail = "is required" if fault["type"] == "missing" else fault["msg"].removeprefix("Value error, ")
        yield f"{name}: {detail}" if fault["loc"] else detail
