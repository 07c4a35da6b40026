"""Environment variables, as services, workers and clients read them."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Annotated
from urllib.parse import urlsplit

from pydantic import AfterValidator

from loom.kernel.model.times import FORMS, UNITS_MS, parse_duration
from loom.text_files import decode_text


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


def check_url(text: str) -> str:
    """Return the text. Raises ValueError unless it is the URL of a service."""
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


ServiceUrl = Annotated[str, AfterValidator(check_url)]
