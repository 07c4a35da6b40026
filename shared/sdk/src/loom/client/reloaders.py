"""The reloaders of development servers. Their first process imports the application, and then only restarts a child.

A worker there would run the old code for ever, and keep the child from a folder of SQLite files. During the import,
nothing shows that the process will become such a parent, and neither reloader has a hook.
"""

from __future__ import annotations

import os
import pkgutil
import sys
from collections.abc import Callable
from contextlib import suppress
from typing import Any

_RELOADERS = {"werkzeug": "werkzeug._reloader:ReloaderLoop", "django": "django.utils.autoreload"}


def is_under_reloader() -> bool:
    """Return whether this process is the child of such a reloader, which kills it within moments of a Ctrl-C."""
    return "true" in (os.environ.get("RUN_MAIN"), os.environ.get("WERKZEUG_RUN_MAIN"))


def call_before_reloader(stop: Callable[[], None]) -> None:
    """Call `stop` if this process becomes the parent of Flask's or Django's reloader, before its first child starts."""
    for package in _RELOADERS.keys() & sys.modules.keys():
        with suppress(ImportError, AttributeError):  # another version must not keep the application from starting
            _wrap_restart(pkgutil.resolve_name(_RELOADERS[package]), stop)


def _wrap_restart(reloader: Any, stop: Callable[[], None]) -> None:
    restart = reloader.restart_with_reloader

    def stop_and_restart(*args: Any, **kwargs: Any) -> Any:
        stop()
        return restart(*args, **kwargs)

    reloader.restart_with_reloader = stop_and_restart
