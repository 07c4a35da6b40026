"""The manual describes today's Loom. Only the page on upgrades names commits and feature gates."""

import re

from tests.repo.tree import read_texts

UPGRADING = ("docs/upgrading.md", "docs/upgrading-early-releases.md")
PAGES = ("docs/", "charts/", "examples/", "README.md", "CHANGELOG.md", "SECURITY.md")
DEFINING_GATES = ("docs/terms.md",)

COMMIT = re.compile(r"(?<![\w-])(?=\d*[a-f])(?=[a-f]*\d)(?:[0-9a-f]{7,12}|[0-9a-f]{40})(?![\w-])")
GATE = re.compile(r"\bgates?\b|\breplay-[\dN]\b|\bloom features o(?:n|ff)\b", re.IGNORECASE)
NOT_WRITTEN = re.compile(
    r"<!-- generated: .*?<!-- end -->"
    r"|\[[^\]]*\]\([./\w]*upgrading\.md[^)]*\)"  # a link to the page on upgrades
    r"|^\| `[^|\n]*`(?= \|)",  # a message that a table quotes
    re.DOTALL | re.MULTILINE,
)


def read_other_pages():
    """Return the texts of the manual by their paths, without the page on upgrades."""
    return {path: text for path, text in read_texts(".md") if path.startswith(PAGES) and path not in UPGRADING}


def list_gates(page):
    """Return the mentions of feature gates in the written text of a page."""
    return GATE.findall(NOT_WRITTEN.sub("", page))


def test_only_the_upgrade_page_names_commits():
    """Readers know releases by their numbers."""
    assert {path: found for path, text in read_other_pages().items() if (found := COMMIT.findall(text))} == {}


def test_only_the_upgrade_page_explains_gates():
    """In a new database all gates are on, so only those who upgrade need to know them."""
    pages = {path: text for path, text in read_other_pages().items() if path not in DEFINING_GATES}

    assert {path: found for path, text in pages.items() if (found := list_gates(text))} == {}


def test_a_commit_is_detected():
    """Numbers, words and ids aren't commits."""
    assert COMMIT.findall("Since e5541ca, 2097152 bytes of order-1f2a3b4c are defaced.") == ["e5541ca"]


def test_a_gate_in_written_text_is_detected():
    """Generated tables, quoted messages and links to the page on upgrades may name one."""
    allowed = "<!-- generated: a -->\ngate\n<!-- end -->\n| `replay-4 is off` | See [gates](upgrading.md#gates) |\n"

    assert list_gates(allowed) == []
    assert list_gates(f"{allowed}Rates need the gate `replay-6`.\n{allowed}") == ["gate", "replay-6"]
