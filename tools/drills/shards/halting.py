"""`loom`, which halts after each step of a split until it reads a line. The drill can kill at exactly that step."""

from __future__ import annotations

import re
import sys
from unittest.mock import patch

from loom_cli.__main__ import main
from loom_cli.frame.output import Output

STEP = re.compile(r"(\d)/7 ")


def _note_and_halt(output: Output, text: str) -> None:
    print(text, flush=True)
    if STEP.match(text):
        input()


if __name__ == "__main__":
    with patch.object(Output, "say", _note_and_halt):
        sys.exit(main())
