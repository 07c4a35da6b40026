"""The extra of Loom's package that brings a missing module."""

from __future__ import annotations

_EXTRAS = {
    **dict.fromkeys(("aiokafka", "google", "grpc", "opentelemetry", "prometheus_client"), "server"),
    "obstore": "s3",
}
"""The smallest extra for each package that the extra `embedded` lacks."""


def explain_missing(error: ModuleNotFoundError, needer: str, *, extra: str = "embedded") -> str:
    """Return what `needer` lacks and how to install that. `extra`: the one that `needer` can't do without."""
    if extra == "embedded":
        extra = _EXTRAS.get(str(error.name).partition(".")[0], extra)
    return f"{needer} needs {error.name}: install Loom again, with its extra `{extra}`"
