"""Settings from environment variables, read once into a frozen dataclass that also has the defaults."""

from __future__ import annotations

import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import fields, is_dataclass
from pathlib import Path
from types import UnionType
from typing import Annotated, Any, Literal, TypeVar, Union, get_args, get_origin, get_type_hints
from urllib.parse import urlsplit

from pydantic import AfterValidator, Field, TypeAdapter, ValidationError

from loom.old_spellings import respell_settings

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
DatabaseUrl = Annotated[str, Field(pattern=r"^postgres(ql)?://")]


class SettingsError(ValueError):
    """Some environment variables are missing or invalid. The message has one line for each."""


def read_settings(cls: type[Settings], environ: Mapping[str, str], prefix: str = "LOOM_") -> Settings:
    """Read the settings of `cls`: `port` is LOOM_PORT, `event_bytes` of `limits` is LOOM_LIMITS_EVENT_BYTES.

    The values of a tuple are separated by commas. Flags are 1 and 0, or true and false. An empty variable counts as
    missing. Any value may be in a file, see `Variables`. Raises SettingsError, which lists all invalid settings but
    never their values, as these may be secrets.
    """
    variables = Variables(respell_settings(environ, SettingsError))
    found = _read(cls, variables, prefix)
    faults = dict.fromkeys(variables.unreadable)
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


class Variables:
    """The environment, in which `LOOM_DB_URL_FILE` may name a file that contains the value of LOOM_DB_URL.

    This is how a mounted secret reaches a service without being in its environment. A variable wins over its file.
    """

    def __init__(self, environ: Mapping[str, str]) -> None:
        self._environ = environ
        self.unreadable: list[str] = []  # a message for each file that can't be read

    def read(self, name: str) -> str:
        """Return the value without surrounding space; empty if neither the variable nor its file has one."""
        value, file = (self._environ.get(variable, "").strip() for variable in (name, f"{name}_FILE"))
        if value or not file:
            return value
        try:
            return Path(file).read_text("utf-8").strip()
        except (OSError, ValueError) as error:
            self.unreadable.append(f"{name}_FILE: the file can't be read ({type(error).__name__})")
            return ""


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
    found = {field.name: _value(hints[field.name], variables, prefix + field.name.upper()) for field in fields(cls)}
    return {name: value for name, value in found.items() if value is not None}


def _value(hint: Any, variables: Variables, variable: str) -> Any:
    kind = _not_none(hint)
    if is_dataclass(kind):
        assert isinstance(kind, type)
        return _read(kind, variables, variable + "_")
    text = variables.read(variable)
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
