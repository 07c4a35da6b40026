"""A job that kills each worker, but not the process of its quarantine."""

import os
from pathlib import Path

import loom
from loom.worker.isolation.trial import is_trial

IS_ALONE = is_trial()


@loom.job(retry=loom.Retry(100))
def kill_workers() -> str:
    """End the process, unless it only runs this job."""
    if not IS_ALONE:
        print("killing the worker", flush=True)
        os._exit(9)
    Path("alone").touch()
    return "survived"
