"""Scenes whose logs have the rules 4."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import loom
from tests.compatibility.rules.scenes.scene import DOWN, ID, LATER_S, LEDGER, Scene, act, let_time_pass, parcel, start


@loom.workflow
async def print_label(ctx):
    """The first message wasn't valid as bytes, and was set aside."""
    label = await ctx.receive("label", type=bytes)
    await act(f"print {label.decode()}")
    await ctx.receive("go")


async def send_labels(env, workflow):
    await start(env, workflow)
    await env.client.send(ID, "label", {"base64": "Zmlyc3Q="})
    await env.client.send(ID, "label", "second")


@loom.workflow
async def remind_unless_late(ctx):
    """A sleep of a negative length has raised an error, which the function has caught."""
    try:
        await ctx.sleep(-5)
        await act("remind")
    except ValueError:
        await act("apologise")
    await ctx.receive("go")


@loom.workflow
async def give_up_on_parcel(ctx):
    """The timeout has left the child alone."""
    try:
        async with ctx.timeout(10):
            await ctx.run_child(parcel, 1, LATER_S)
    except TimeoutError:
        await act("apologise")
    await ctx.sleep(2 * LATER_S)


@loom.step(retry=None)
async def send_invoice():
    if "invoice" in DOWN:
        raise OSError("down")
    LEDGER.append("invoice")


@loom.workflow
async def ship_by_name(ctx):
    """The child's edge has the digest of its input's bytes, whose names aren't sorted. That finds a moved child."""

    async def handle(item):
        if item == "invoice":
            return await send_invoice()
        if item == "parcel":
            await ctx.run_child(parcel, number=1, delay_s=0)

    items = ["invoice", "gift", "parcel"] if "deploy" in LEDGER else ["invoice", "parcel"]
    invoice, *_ = await ctx.map(handle, items, limit=1, on_error="collect")
    if invoice is not None:
        await ctx.receive("go")
        raise invoice


async def rerun_after_failure(env):
    await env.client.send(ID, "go")
    await env.until(ID, "failed")
    LEDGER.append("deploy")
    await env.client.rerun(ID)
    if (await env.until(ID, "blocked", "completed")).display_status == "blocked":
        await env.client.resume(ID, keep=["parcel"])


SCENES = {
    "digests_inputs": Scene(
        workflow=ship_by_name, down=("invoice",), go_on=rerun_after_failure, ledger=["ship 1", "deploy", "invoice"]
    ),
    "reads_base64": Scene(workflow=print_label, begin=send_labels, ledger=["print second"]),
    "tolerates_data": Scene(workflow=remind_unless_late, ledger=["apologise"]),
    "stops_children": Scene(workflow=give_up_on_parcel, go_on=let_time_pass, ledger=["apologise", "ship 1"]),
}
