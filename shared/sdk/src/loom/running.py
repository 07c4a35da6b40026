"""The worker as users get it, with its old spellings. `import loom` leaves this module out until it is used."""

from loom import old_spellings
from loom.worker.runner import Worker, run_worker

__all__ = ["Worker", "run_worker"]

old_spellings.install_in_worker(Worker)
