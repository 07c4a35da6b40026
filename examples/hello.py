"""A workflow with one step. If you kill the worker, the next one continues, and a finished step doesn't run again.

loom run examples/hello.py ada --start
"""

import loom


@loom.step
async def greet(name: str) -> str:
    """Put everything with side effects, or with a result that may vary, into a step."""
    return f"Hello, {name}!"


@loom.workflow
async def hello(ctx: loom.Context, name: str = "world") -> str:
    """Write the workflow as plain async Python. Calls through `ctx` are recorded and survive a crash."""
    return await greet(name)
