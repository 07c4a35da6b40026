"""Scenes whose logs have the rules 4."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import loom
from tests.compatibility.rules.scenes.scene import ID, LATER_S, Scene, act, let_time_pass, parcel, start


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


SCENES = {
    "reads_base64": Scene(workflow=print_label, begin=send_labels, ledger=["print second"]),
    "tolerates_data": Scene(workflow=remind_unless_late, ledger=["apologise"]),
    "stops_children": Scene(workflow=give_up_on_parcel, go_on=let_time_pass, ledger=["apologise", "ship 1"]),
}
