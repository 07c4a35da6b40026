"""Failed writes of a command's own output. A script must not take a missing or cut result for a success."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager


class OutputLost(Exception):
    """The command couldn't write to stdout. It isn't an OSError, which a command would blame on its own files."""


@contextmanager
def writing_output() -> Iterator[None]:
    """Raise OutputLost if a write in this block fails. The block must flush what it writes."""
    try:
        yield
    except BrokenPipeError:
        raise  # the reader doesn't want the rest, as in `loom list | head -1`
    except OSError as error:
        raise OutputLost(
            f"can't write the output ({error.strerror}): free some space, or redirect it elsewhere; "
            "whatever the command has changed stays changed"
        ) from error
