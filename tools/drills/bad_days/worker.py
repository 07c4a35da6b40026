"""A worker of the services, or an application with the library. Arguments: the data, and the options as JSON."""

from __future__ import annotations

import json
import logging
import signal
import sys
import threading

import loom
from loom.worker.replay import interruptions
from tools.drills.bad_days.jobs import JOBS
from tools.drills.bad_days.pod import enter_pod
from tools.drills.bad_days.workflows import WORKFLOWS

if __name__ == "__main__":
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(process)d %(name)s %(message)s")
    data = sys.argv[1]
    options = json.loads(sys.argv[2])
    if options.pop("in_pod", False):
        enter_pod()
    interruptions.DEPLOY_MS = options.pop("deploy_ms", interruptions.DEPLOY_MS)
    work = [*WORKFLOWS, *JOBS] if options.pop("has_jobs", False) else WORKFLOWS
    if data.startswith("http://"):
        loom.run_worker(data, work, **options)
    else:
        stopping = threading.Event()
        signal.signal(signal.SIGTERM, lambda *_: stopping.set())
        with loom.embedded(data, work, **options):
            stopping.wait()
