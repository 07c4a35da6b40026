"""The event store without the shortcuts of its API, so that all requests go through FastAPI."""

from __future__ import annotations

from typing import Any
from unittest.mock import patch

from fastapi import FastAPI

from loom_cli.__main__ import main
from loom_servicekit.process import standalone
from loom_servicekit.process.app import create_app
from tests.fixtures.shortcuts import without_shortcuts


def create_app_without_shortcuts(*args: Any, **options: Any) -> FastAPI:
    """Create the application and remove its shortcuts."""
    return without_shortcuts(create_app(*args, **options))


if __name__ == "__main__":
    with patch.object(standalone, "create_app", create_app_without_shortcuts):
        main(["event-store"])
