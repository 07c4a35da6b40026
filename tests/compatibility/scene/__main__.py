"""Stage or finish a scene with the Loom that this process imports: `stage PLACE SOON_S` or `finish PLACE`.

PLACE is a JSON object with the fields of `Place`. `finish` prints a line for each fault.
"""

from __future__ import annotations

import asyncio
import json
import sys
from pathlib import Path

from tests.compatibility.scene.finishing import finish
from tests.compatibility.scene.place import Place
from tests.compatibility.scene.staging import stage

if __name__ == "__main__":
    fields = json.loads(sys.argv[2])
    place = Place(**fields | {"folder": Path(fields["folder"])})
    if sys.argv[1] == "stage":
        asyncio.run(stage(place, float(sys.argv[3])))
    else:
        sys.stdout.writelines(f"{fault}\n" for fault in asyncio.run(finish(place)))
