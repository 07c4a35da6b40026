"""Environment variables, as services, workers and clients read them."""

from __future__ import annotations

import ipaddress
import logging
import re
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Annotated
from urllib.parse import urlsplit

from pydantic import AfterValidator, WrapValidator

from loom.kernel.model.times import FORMS, UNITS_MS, parse_duration
from loom.text_files import read_secret_file

log = logging.getLogger(__name__)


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
        try:
            value = FileValue(_read_text(file))
        except ValueError as error:
            return self._refuse(f"{variable}: {error}")
        value.source = _Source(variable, file.absolute(), str(value))
        return value

    def _refuse(self, fault: str) -> str:
        self.faults.append(fault)
        return ""


class FileValue(str):
    """The text that a file had at startup. `read_again` returns its current text."""

    source: _Source


def read_again(value: str, check: Callable[[str], object] = str) -> str:
    """Return the current text of the value's file, or the value itself if it came from no file.

    If the file can't be read, or `check` raises ValueError for its text, warn and return the last valid text.
    """
    return value.source.read(check) if isinstance(value, FileValue) else value


def _keep_file(value: object, validate: Callable[[object], object]) -> object:
    valid = validate(value)
    return value if isinstance(value, FileValue) else valid


KEEPS_FILE = WrapValidator(_keep_file)
"""The last annotation of a setting for `read_again`. Without it, pydantic makes a plain text of a FileValue."""


class _Source:
    """A file, and the last valid text that it had."""

    def __init__(self, variable: str, file: Path, text: str) -> None:
        self._variable = variable
        self._file = file
        self._text = text
        self._fault = ""

    def read(self, check: Callable[[str], object]) -> str:
        try:
            check(text := _read_text(self._file))
            self._text, self._fault = text, ""
        except ValueError as error:
            if self._fault != str(error):
                log.warning("%s keeps its last value: %s", self._variable, error)
            self._fault = str(error)
        return self._text


def _read_text(file: Path) -> str:
    """Raises ValueError, also for an empty file. A secret that wasn't filled in must not select the default."""
    try:
        text = _trim(read_secret_file(file))
    except OSError as error:
        raise ValueError(f"the file can't be read ({error.strerror}): check its path and permissions") from None
    except ValueError as error:
        raise ValueError(f"the file {error}") from None
    if not text:
        raise ValueError("the file is empty: write the value into it, or unset the variable")
    return text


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


def drop_login(url: str) -> str:
    """Return a URL for messages, without its user and password. The text may be malformed, or of any scheme."""
    scheme = found[0] if (found := re.match(r"\s*[\w+.-]+://", url)) else ""
    rest = url.removeprefix(scheme)
    if secret := re.search(r"[?&; ]?[\w-]*(password|pwd)\s*=", rest, re.IGNORECASE):
        if "@" in rest[secret.start() :]:
            # Nothing shows whether this is a parameter or a part of the login.
            return scheme
        rest = rest[: secret.start()]
    return scheme + rest.rpartition("@")[2]  # the last one, because a password may contain `@`, `/` and `#`


def name_server(url: str) -> str:
    """Return the host and port of a URL, for messages."""
    return re.split(r"[/?#]", drop_login(url).split("://", 1)[-1])[0]


def is_loopback(host: str) -> bool:
    """Return whether the host, given without a port, is a name or address of loopback."""
    if host == "localhost":
        return True
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return False


def explain_invalid_url(url: str) -> str:
    """Return the message for a text that isn't the URL of a server."""
    encode = ", and percent-encode special characters in a password" if "@" in url else ""
    return f"{drop_login(url)!r} is not a valid server URL; use the form http://127.0.0.1:7300{encode}"


ServiceUrl = Annotated[str, AfterValidator(check_url)]
