"""The extra that brings a missing requirement."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

_EXTRAS = {
    **dict.fromkeys(("aiokafka", "google", "grpc", "opentelemetry"), "server"),
    "obstore": "s3",
}
"""The smallest extra for each package that the extra `embedded` lacks."""

_OF_METRICS = ("opentelemetry.sdk", "opentelemetry.exporter.prometheus")  # the parts that it has


def explain_missing(error: ModuleNotFoundError, needer: str, *, extra: str = "embedded") -> str:
    """Return what `needer` lacks and how to install that. `extra`: the one that `needer` can't do without."""
    if extra == "embedded" and not str(error.name).startswith(_OF_METRICS):
        extra = _EXTRAS.get(str(error.name).partition(".")[0], extra)
    return f"{needer} needs {error.name}: install Loom again, with its extra `{extra}`"


@contextmanager
def requiring_extra(needer: str) -> Iterator[None]:
    """Let an import in the block raise an ImportError that names the extra to install."""
    try:
        yield
    except ModuleNotFoundError as error:
        raise ImportError(explain_missing(error, needer)) from None
