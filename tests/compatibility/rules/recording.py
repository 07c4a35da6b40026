"""Store the log of a scene, with the sources of an earlier release. The README of this tier has the command."""

import asyncio
import importlib
import sys
from functools import partial

from loom.testing import Loom, run_virtually
from tests.compatibility.rules.files import write_log
from tests.compatibility.rules.scenes.scene import DOWN, ID, LEDGER, SETTLE_S


async def record(module, name, release):
    """Begin the scene, and store what the release has written until it only waits."""
    scene = importlib.import_module(f"tests.compatibility.rules.scenes.{module}").SCENES[name]
    DOWN.update(scene.down)
    async with Loom() as env:
        env.work(scene.workflow, *scene.children, name="earlier")
        await scene.begin(env, scene.workflow)
        await asyncio.sleep(SETTLE_S)
        assert not (await env.client.get(ID)).ended, "the log must stay open"
        write_log(name, {"release": release, "now": env.memory.rows.now(), "ledger": LEDGER}, env.memory.rows)


if __name__ == "__main__":
    run_virtually(partial(record, *sys.argv[1:]))
