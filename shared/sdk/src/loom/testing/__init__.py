"""Tests of workflows: a complete Loom in the test's process, on virtual time.

`virtual_time.py` is the event loop, `local_store.py` detects deadlocks, and `sweeps.py` replaces the services.
`threaded_loom.py` serves sync tests.
"""

from loom.testing.backtests import backtest
from loom.testing.explorer import explore
from loom.testing.histories import replay
from loom.testing.local_loom import Loom
from loom.testing.virtual_time import Deadlock, run_virtually

__all__ = ["Deadlock", "Loom", "backtest", "explore", "replay", "run_virtually"]
