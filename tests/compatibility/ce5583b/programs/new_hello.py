"""A first workflow. `loom run hello.py` works on it, `loom start hello Ada --wait` starts one."""

import loom


@loom.step
async def greet(name: str) -> str:
    """Steps meet the world. What a step returned is kept: it does not run again."""
    return f"Hello, {name}!"


@loom.workflow
async def hello(ctx: loom.Context, name: str = "world") -> str:
    """Kill the worker during the sleep and run it again: it goes on here, and greets nobody twice."""
    greeting = await ctx.step("greet", greet, name)
    await ctx.sleep(1)
    return greeting
