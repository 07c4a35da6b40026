"""Stage or finish scenes with the Loom that this process imports: `stage PLACE SOON_S` or `finish PLACE...`.

PLACE is a JSON object with the fields of `Place`. `finish` prints a line for each fault.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path

from tests.compatibility.scene.place import Place
from tests.compatibility.scene.scenes import finish, list_staged, stage


def read_place(text: str) -> Place:
    """Return the place in an argument."""
    fields = json.loads(text)
    return Place(**fields | {"folder": Path(fields["folder"])})


if __name__ == "__main__":
    if sys.argv[1] == "stage":
        stage(read_place(sys.argv[2]), float(sys.argv[3]))
    else:
        places = [each for text in sys.argv[2:] for each in list_staged(read_place(text))]
        sys.stdout.writelines(f"{fault}\n" for fault in finish(places))
