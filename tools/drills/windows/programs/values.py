"""Values that may look different on each system."""

from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

from pydantic import BaseModel

import loom

PATH = Path("reports") / "a.csv"


class Report(BaseModel):
    file: Path


@loom.step
def echo(value: object) -> object:
    """Return the value."""
    return value


@loom.step
def open_report(report: Report, sizes: dict[Path, int]) -> Path:
    """Return the report's path."""
    return report.file


@loom.workflow(strict=True)
async def travel(ctx: loom.Context) -> None:
    """Pass the values to three steps, and wait for a message."""
    text = """Grüße
    ✓ 世界"""
    await echo(
        [datetime(2027, 3, 28, 3, tzinfo=ZoneInfo("Europe/Berlin")), {1.5, 2}, text, ctx.random().random(), PATH]
    )
    path = await open_report(Report(file=PATH), {PATH: 1})
    assert path == PATH
    await ctx.step("closure", lambda: path.name)
    await ctx.receive("go")


@loom.job
def count_parts(path: Path, report: Report, sizes: dict[Path, int]) -> list[int]:
    """Return the number of parts of each path."""
    return [len(each.parts) for each in (path, report.file, *sizes)]


def enqueue_path() -> str:
    """Enqueue the job, and return its id."""
    return count_parts.enqueue(PATH, Report(file=PATH), {PATH: 1})
