"""A batch of documents: list, download, compute, classify with a rate-limited API, and store. One in twenty is bad.

loom dev examples/pipeline.py
loom start pipeline monday --id day1
loom why day1                          # the progress, and later the failed items by cause
touch mended                           # the source mends its documents
loom rerun day1 --yes                  # repeats only the failed items
"""

import asyncio
import json
from pathlib import Path

from pydantic import BaseModel, ValidationError

import loom

DOCUMENTS = 200
PART = 50  # documents in one child; 1,000 is a good size for a large batch


class Document(BaseModel):
    """A document as the source should deliver it."""

    title: str
    text: str


class Page(BaseModel):
    """The documents of one part, as a range, so that the parent never holds them all."""

    day: str
    first: int
    end: int


def by_name(name: str) -> str:
    """Label a step, so that `loom show` names its document."""
    return name


def by_title(document: Document) -> str:
    """Label a step that gets the whole document."""
    return document.title


@loom.step
async def list_pages(day: str) -> list[Page]:
    """Divide the documents of a day."""
    return [Page(day=day, first=first, end=min(first + PART, DOCUMENTS)) for first in range(0, DOCUMENTS, PART)]


@loom.step
async def list_documents(page: Page) -> list[str]:
    """Return the names of one part's documents."""
    return [f"{page.day}-{number}" for number in range(page.first, page.end)]


@loom.step(raises=[ValidationError], label=by_name)
def download(name: str) -> Document:
    """Fetch and check a document. Both are one step, so that a rerun fetches a bad document again."""
    is_bad = int(name.rpartition("-")[2]) % 20 == 7 and not Path("mended").exists()
    return Document.model_validate({"title": name, "text": None if is_bad else "an invoice for three looms"})


@loom.step(label=by_title)
def count_words(document: Document) -> int:
    """Compute in a thread, because this function isn't async."""
    return len(document.text.split())


@loom.step(rate=loom.Rate("classifier", 50), retry=loom.Retry(duration=600), label=by_title)
async def classify(document: Document) -> str:
    """Call an API that allows 50 requests a second, and may be down for some minutes."""
    await asyncio.sleep(0.05)
    return "invoice" if "invoice" in document.text else "other"


@loom.step(label=by_name)
def store(name: str, words: int, kind: str) -> None:
    """Write under the document's name, so that a repeat after a crash does no harm."""
    Path("stored").mkdir(exist_ok=True)
    Path("stored", f"{name}.json").write_text(json.dumps({"words": words, "kind": kind}), "utf-8")


async def handle(name: str) -> None:
    """Take one document through all steps."""
    document = await download(name)
    await store(name, await count_words(document), await classify(document))


@loom.workflow
async def part(ctx: loom.Context, page: Page) -> None:
    """Handle the documents of one part. A few bad ones stop nothing."""
    await ctx.map(handle, await list_documents(page), limit=10, on_error="collect", max_failures=20)


@loom.workflow
async def pipeline(ctx: loom.Context, day: str) -> None:
    """Run two parts at a time, in a group of their own."""
    await ctx.map(part.options(group="pipeline"), await list_pages(day), limit=2)
