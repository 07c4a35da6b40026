"""Start a child workflow for each part of the work. Children run in parallel, on any worker.

loom dev examples/fan_out.py
loom start count_all '["to be or not to be", "that is the question", ""]' --wait
"""

import loom


@loom.step
async def count_words(text: str) -> int:
    """Count the words of one text. Fatal fails the step without further attempts."""
    if not text:
        raise loom.Fatal("the text is empty")
    return len(text.split())


@loom.workflow
async def count(ctx: loom.Context, text: str) -> int:
    """The child workflow: counts one text."""
    return await count_words(text)


@loom.workflow
async def count_all(ctx: loom.Context, texts: list[str]) -> dict[str, int]:
    """The parent workflow: counts all texts. `collect` returns failures as results instead of raising the first one."""
    children = [await ctx.start_child(count, text) for text in texts]
    results = await ctx.gather(*children, on_error="collect")
    failed = [result for result in results if isinstance(result, loom.ChildFailed)]
    return {"words": sum(result for result in results if isinstance(result, int)), "failed": len(failed)}
