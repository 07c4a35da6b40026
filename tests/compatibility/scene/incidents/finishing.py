"""After an upgrade: act on what the scene has left, and check the results and all effects.

A release runs this module, too, so it only uses public names and routes.
"""

from __future__ import annotations

from contextlib import suppress

from loom.errors import NotParked
from tests.compatibility.scene.checks import Checks, list_faults, read_end
from tests.compatibility.scene.effects.ledger import read_effects, running_worker
from tests.compatibility.scene.incidents import workflows as w
from tests.compatibility.scene.place import Place

ENDS = {
    "held": "shipped after",
    "order:17": "packed after",
    "waits": "converted after",
    "backlog": "third after",
    "routed": "recognised after",
    "unclaimed": "mailed after",
    "unclaimed-process": "converted after",
}
EFFECTS = {
    "held": ["packed before", "shipped after"],
    "order:17": ["packed after"],
    "waits": ["converted after"],
    "repeated": ["converted after"],
    "answered": [],
    "routed": ["recognised after"],
    "unclaimed": ["mailed after"],
    "unclaimed-process": ["converted after"],
    "backlog": ["first before", "second before", "third after"],
    "late": ["packed after", "shipped after"],
}


async def finish(place: Place) -> list[str]:
    """End the pauses and the waits, and run a worker. Return a line for each thing that went wrong."""
    async with place.client() as client:
        lines = [line.text async for log in client.step_logs("held") for line in log.lines]
        preview = await client.preview_cancel(tags=["shop"])
        found: Checks = {
            "the log lines": (lines, ["packed before"]),
            "the matches of a cancel by tag": ([each.execution_id for each in preview.matches], ["order:17"]),
            "whether a schedule has ended": ((await client.get_schedule("ended")).has_ended, True),
            "the years of a schedule": (
                [at.year for at in (await client.get_schedule("future")).upcoming],
                [2096, 2097],
            ),
        }
        with (
            running_worker(place, "after", "--processes", "1", program=w),
            running_worker(place, "after", "--processes", "1", "--queue", w.OCR, program=w),
        ):
            found["repeated"] = await read_end(client, "repeated"), "converted after"
            found["answered"] = await read_end(client, "answered"), "by hand"
            await client.start(w.parcel.options(id="late"), "late")
            place.see("late", "parked")
            effects = await read_effects(place)
            held = [effects[id] for id in ("held", "order:17", "late")]
            found["the effects during the pauses"] = held, [["packed before"], [], ["packed after"]]

            await client.unpause("order:17")
            await client.unpause(step="ship")
            with suppress(NotParked):  # in a record that is older than an hour, the retry is due by itself
                await client.resume("waits", repeat=["converts"])
            await client.send("backlog", "bill", "third")
            found |= {id: (await read_end(client, id), end) for id, end in ENDS.items()}
            found["late"] = await read_end(client, "late"), "shipped after"
        found["the findings at the end"] = await client.audit(full=True), ()
    effects = await read_effects(place)
    return list_faults(place, found | {f"the effects of {id}": (effects[id], EFFECTS[id]) for id in EFFECTS})
