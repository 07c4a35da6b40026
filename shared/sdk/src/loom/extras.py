"""The optional parts of Loom: modules that load on use, and the extra that brings a missing requirement."""

from __future__ import annotations

from importlib import import_module
from types import ModuleType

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


def import_on_use(name: str) -> ModuleType:
    """Return a public module that `import loom` leaves out, such as `loom.receipts`. Raises AttributeError."""
    if name not in ("agents", "django", "flow", "receipts", "reruns", "subjects", "testing"):
        raise AttributeError(f"module 'loom' has no attribute {name!r}")
    return import_module(f"loom.{name}")
