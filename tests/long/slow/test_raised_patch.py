"""Open logs of the release e5541ca are replayed, patched and moved. It needs the history of the repository."""

import asyncio
import runpy

import loom
from loom.kernel import calls as c
from loom.kernel.model.gates import FEATURES, NODE_LIVE_MS
from tests.fixtures.cli import processes
from tests.fixtures.old_workers import run_old_worker, until_status
from tests.fixtures.served_store import run_worker
from tools.drills.upgrade.releases import extract_release

PROGRAM = """
import loom


@loom.workflow(version="0")
async def order(ctx: loom.Context) -> str:
    await ctx.receive("go")
    branch = "old"
    await ctx.receive("end")
    return branch
"""


async def test_old_workers_leave_a_patched_log_alone_and_finish_a_moved_one(tmp_path):
    """I56: the replay check also works with the old server, which can't move an execution."""
    release = extract_release("e5541ca", tmp_path / "release")
    (tmp_path / "orders.py").write_text(PROGRAM)
    (tmp_path / "patched.py").write_text(PROGRAM.replace('"old"', '"new" if ctx.patched("fix") else "old"'))
    (tmp_path / "second.py").write_text(PROGRAM.replace('"0"', '"2"'))
    order = runpy.run_path(str(tmp_path / "patched.py"))["order"]
    with (
        processes.loom_dev(tmp_path, PYTHONPATH=release.python_path) as (_, old),
        run_old_worker(release, tmp_path, old["url"]),
    ):
        async with loom.Client(old["url"]) as client:
            for id in ("patched", "moved"):
                await client.start(order.options(id=id))
                await until_status(client, id, "parked")
        checked = processes.loom("replay", "patched.py", "--url", old["url"], cwd=tmp_path)
        refused = processes.loom("replay", "second.py", "--move", "--url", old["url"], cwd=tmp_path)

    with processes.loom_dev(tmp_path) as (_, new):
        async with loom.Client(new["url"]) as client:
            await asyncio.sleep(NODE_LIVE_MS / 1000)  # until then, the old server counts as running
            for name in FEATURES:
                await client.store.ask(c.SwitchFeature(name=name, on=True))
            async with run_worker(new["url"], [order]):
                await client.send("patched", "go")
                await until_status(client, "patched", "parked")
            await client.send("patched", "end")
            before = await client.get("patched")
            for file in ("second.py", "orders.py"):
                processes.loom("replay", file, "--id", "moved", "--move", "--url", new["url"], cwd=tmp_path)

            with run_old_worker(release, tmp_path, new["url"]):
                for name in ("go", "end"):
                    await client.send("moved", name)  # behind the other one in the queue
                assert await client.result("moved", timeout=120) == "old"
                after = await client.get("patched")
            async with run_worker(new["url"], [order]):
                assert await client.result("patched", timeout=60) == "new"
            kinds = [event.kind async for event in client.events("moved")]

    assert (checked.returncode, checked.stdout.splitlines()[-1]) == (0, "2 fit")
    assert refused.returncode == 1
    assert "upgrade it first" in refused.stderr
    assert (after.display_status, after.token, after.replay_rules) == ("runnable", before.token, 3)
    assert kinds.count("EXECUTION_MIGRATED") == 2
