# ruff: noqa: D103
import loom


@loom.step
async def greet(name: str) -> str:
    return f"Hello, {name}!"


@loom.workflow
async def hello(ctx: loom.Context, name: str = "world") -> str:
    greeting = await ctx.step("greet", greet, name)
    await ctx.sleep(1)
    return greeting
