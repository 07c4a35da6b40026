"""Worker processes that can be killed, suspended and restarted like those of a service."""

from __future__ import annotations

import os
from dataclasses import dataclass
from pathlib import Path

from tests.fixtures.paths import ROOT
from tests.fixtures.replicas import Process


@dataclass(slots=True, kw_only=True)
class WorkerReplica(Process):
    """A worker process. Each start has a history of its own. `python_path`: where `module` is found."""

    histories: Path
    store_url: str
    lease_ms: int
    python_path: str = str(ROOT)
    module: str = "tools.drills.storm.worker"
    starts: int = 0

    @property
    def history(self) -> Path:
        """The history of the last start."""
        return self.histories / f"{self.name}-{self.starts}.jsonl"

    def start(self) -> None:
        self.starts += 1
        words = [self.store_url, str(self.history), str(self.lease_ms)]
        path = os.pathsep.join([self.python_path, os.environ.get("PYTHONPATH", "")])
        self.run(["-m", self.module, *words], {**os.environ, "PYTHONPATH": path})
