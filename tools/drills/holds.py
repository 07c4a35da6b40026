"""Holds, with which a drill keeps steps running until it has killed or frozen their worker.

Without a hold, a step may end between the moment when the drill sees it run and the signal for its worker. A hold is a
folder. Each process in which a step waits for it puts a file there, named by its pid.
"""

from __future__ import annotations

import os
import shutil
from pathlib import Path


class Hold:
    """The drill's side of a hold, which is in place from its creation."""

    def __init__(self, folder: Path) -> None:
        self.name = folder.stem
        self._folder = folder
        folder.mkdir()

    def holds(self, pid: int) -> bool:
        """Return whether a step waits in this process."""
        return (self._folder / str(pid)).exists()

    def release(self) -> None:
        """Let the steps end. The folder is first moved away, because they keep writing to it."""
        shutil.rmtree(self._folder.rename(self._folder.with_suffix(".released")))


def is_held(folder: Path) -> bool:
    """Return whether the calling step must go on. If so, the drill sees that this process is held."""
    try:
        (folder / str(os.getpid())).touch()
    except FileNotFoundError:
        return False
    return True
