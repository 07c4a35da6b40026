"""Splits under load, with a kill after each step. ARGS="calm services" selects rounds."""

from __future__ import annotations

import asyncio
import logging
import sys
import tempfile
from pathlib import Path

from tools.drills.shards.course import ROUNDS, Round
from tools.drills.shards.ground import running_ground
from tools.drills.shards.verdicts import LOST


def run_round(name: str, folder: Path) -> bool:
    """Print the round's verdicts, and return whether they are as they must be."""
    print(f"{name}: {ROUNDS[name]}", flush=True)
    with running_ground(folder) as ground:
        verdicts = asyncio.run(Round(name, ground).run())
    for holds, text in verdicts:
        print(f"  {'ok   ' if holds else 'WRONG'} {text}", flush=True)
    wrong = [text for holds, text in verdicts if not holds]
    return any(LOST in text for text in wrong) if name == "unfenced" else not wrong


def main(names: list[str]) -> None:
    """Run the rounds. Their logs stay, because they also explain the long waits of a round that passes."""
    if not set(names) <= ROUNDS.keys():
        sys.exit(f"choose among the rounds {', '.join(ROUNDS)}")
    folder = Path(tempfile.mkdtemp(prefix="loom-shards-"))
    print(f"logs are in {folder}")
    logging.basicConfig(filename=folder / "workers.log", level=logging.INFO, format="%(asctime)s %(message)s")
    if failed := [name for name in names if not run_round(name, folder / name)]:
        sys.exit(f"failed: {', '.join(failed)}")
    print(f"passed: {', '.join(names)}")


if __name__ == "__main__":
    main(sys.argv[1:] or list(ROUNDS))
