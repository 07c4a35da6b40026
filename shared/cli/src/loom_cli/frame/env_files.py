"""`--env-file`: environment variables from files, in the format of python-dotenv."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from io import StringIO
from pathlib import Path

from loom.errors import Invalid
from loom.text_files import decode_text
from loom_cli.frame.command import DEFAULT_URL

_READ_EARLY = {
    "LOOM_URL": DEFAULT_URL,
    "LOOM_NAMESPACE": "default",
    "OTEL_EXPORTER_OTLP_ENDPOINT": "",
    "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT": "",
}
"""The variables that a command reads before it imports the user's files, with their defaults."""


def load_env_files(paths: Iterable[str]) -> None:
    """Set the variables that aren't set yet. A later file overrides an earlier one. Raises Invalid, and sets none."""
    pairs = [pair for path in paths for pair in _read_pairs(path)]
    if pairs:
        os.environ.update(_expand(pairs, os.environ))


@contextmanager
def watch_variables(warn: Callable[[str], None]) -> Iterator[None]:
    """Warn if an import in this block changes a variable that the command has read, as `load_dotenv()` does.

    The program's own clients would then use another server or namespace than the command. A value may be secret.
    """
    before = {name: os.environ.get(name, default) for name, default in _READ_EARLY.items()}
    yield
    changed = [name for name, default in _READ_EARLY.items() if os.environ.get(name, default) != before[name]]
    if changed:
        warn(
            f"your code sets {' and '.join(changed)} when it is imported, which is too late for this command: "
            "pass --env-file .env, so that the command and your code use the same values"
        )


def _expand(pairs: Iterable[tuple[str, str]], environ: Mapping[str, str]) -> dict[str, str]:
    """Return the variables that `environ` lacks, with each `${NAME}` replaced."""
    from dotenv.variables import parse_variables

    found: dict[str, str] = {}
    for name, value in pairs:
        if name not in environ:
            found[name] = "".join(part.resolve({**found, **environ}) for part in parse_variables(value))
    return found


def _read_pairs(path: str) -> list[tuple[str, str]]:
    try:
        return list(_list_pairs(decode_text(Path(path).read_bytes())))
    except OSError as error:
        raise Invalid(f"--env-file {path} can't be read: {error.strerror}") from None
    except ValueError as error:
        raise Invalid(f"--env-file {path} {error}") from None


def _list_pairs(text: str) -> Iterator[tuple[str, str]]:
    """Yield names and values. Raises ValueError for an invalid line, without quoting it, because it may be secret."""
    from dotenv.parser import parse_stream

    for binding in parse_stream(StringIO(text, newline=None)):
        name, statement = binding.key, binding.original.string  # it begins with the empty lines above it
        if binding.error or (name and not (name.isprintable() and (binding.value is not None or name.isidentifier()))):
            line = binding.original.line + statement.count("\n", 0, len(statement) - len(statement.lstrip()))
            raise ValueError(f"has an invalid line {line}: write NAME=value, and close all quotes")
        if name and binding.value is not None:  # a name alone leaves its variable as it is
            yield os.fsdecode(name.encode()), os.fsdecode(binding.value.encode())  # UTF-8 in any locale
