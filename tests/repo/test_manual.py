"""A new user can finish the pages with which the manual begins."""

import re

from tests.fixtures.paths import ROOT

DOCS = ROOT / "docs"


def test_the_index_begins_with_five_pages_of_at_most_6000_words():
    """Words count as for `wc -w`. If you need room, move a detail to the page of its topic."""
    first_section = (DOCS / "index.md").read_text("utf-8").split("\n## ")[1]
    pages = re.findall(r"^\| \[.+?\]\((.+?)\)", first_section, re.MULTILINE)
    words = {page: len((DOCS / page).read_text("utf-8").split()) for page in pages}

    assert len(words) == 5
    assert sum(words.values()) <= 6000, words
