"""The files of the site that don't come from Sphinx: the index of its search, and the manual for language models."""

from __future__ import annotations

import json
import shutil
from collections.abc import Callable
from pathlib import Path

from loom_cli.manual import search, words
from loom_cli.manual.pages import ROOT, list_files, list_pages
from loom_cli.manual.search import Answer, Index
from loom_cli.menu import TAGLINE


def write_search_index(site: Path, make_id: Callable[[str], str]) -> None:
    """Write the scores of `loom docs` for docs/searchtools.js. `make_id` returns the id of a heading's element."""
    index = Index(list_pages().values())

    def locate(answer: Answer) -> str:
        page = answer.page.path.removesuffix(".md") + ".html"
        return f"{page}#{make_id(answer.section.heading)}" if answer.section.anchor else page

    data = {
        "word": words.WORD,
        "ignored": sorted(words.IGNORED),
        "endings": words.ENDINGS,
        "wholePage": search.WHOLE_PAGE,
        "weights": [search.weigh(page) for page in index.pages],
        "answers": [
            {"page": index.pages.index(each.page), "url": locate(each), "title": each.title, "summary": each.summary}
            for each in index.answers
        ],
        "sectionScores": index.section_scores,
        "pageScores": index.page_scores,
    }
    (site / "searchindex.js").write_text(f"Search.setIndex({json.dumps(data, separators=(',', ':'))})", "utf-8")


def write_markdown(site: Path) -> None:
    """Copy the pages and the examples to their paths in the repository, and list the pages in llms.txt."""
    pages = list_pages().values()
    for source in [*(ROOT / page.path for page in pages), *filter(Path.is_file, list_files().values())]:
        copy = site / source.relative_to(ROOT)
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(source, copy)

    lines = ["# Loom", "", f"> {TAGLINE} It is a durable-execution system for Python, on Postgres or SQLite."]
    # In this format, a reader with little room may skip the pages under "Optional".
    guides = [page for page in pages if search.weigh(page) == 1]
    for heading, group in (("Guides", guides), ("Optional", [page for page in pages if page not in guides])):
        lines += ["", f"## {heading}", ""]
        lines += [f"- [{page.title}]({page.path}): {Answer(page, page.sections[0]).summary}" for page in group]
    (site / "llms.txt").write_text("\n".join([*lines, ""]), "utf-8")
