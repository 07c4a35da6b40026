"""Prints the OpenAPI document of the event store, which `make openapi` writes to docs/."""

from __future__ import annotations

import json
import sys
from typing import Any

from loom.stores.memory import MemoryEventStore
from loom_event_store.app import build_service
from loom_event_store.settings import EventStoreSettings
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.process.app import create_app


def document() -> dict[str, Any]:
    """Return the OpenAPI document. It only depends on the routes, so any store will do."""
    service = build_service(EventStoreSettings(dev=True), store=MemoryEventStore(), bus=InProcessBus())
    return create_app([service], title="Loom event store").openapi()


if __name__ == "__main__":
    json.dump(document(), sys.stdout, indent=1, ensure_ascii=False)
    sys.stdout.write("\n")
