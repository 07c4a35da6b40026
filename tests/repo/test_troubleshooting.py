"""The page for troubleshooting quotes messages that Loom really has."""

import ast
import re

from tests.fixtures.paths import ROOT
from tests.repo.tree import read_texts


def list_quotes(page):
    """Return the messages in the first column of the tables."""
    cells = re.findall(r"^\| (?!message )(.+?) \|", page, re.MULTILINE)
    return [quote for cell in cells for quote in re.findall(r"`([^`]+)`", cell) or [cell]]


def join_strings(path, text):
    """Return the texts in a source file. Python's parser joins those that span several lines."""
    if not path.endswith(".py"):
        return text
    nodes = ast.walk(ast.parse(text))
    return "\n".join(node.value for node in nodes if isinstance(node, ast.Constant) and isinstance(node.value, str))


def find_missing(quotes, sources):
    """Return the quotes for which no source has all the parts between their ellipses."""
    return [
        quote for quote in quotes if not any(all(part.strip() in text for part in quote.split("…")) for text in sources)
    ]


def test_each_quoted_message_is_in_the_source():
    """Operators search the page for what they see, so a reworded message must be reworded there, too."""
    files = read_texts(".py", ".sql", ".tpl", ".yaml")
    sources = [join_strings(path, text) for path, text in files if path.startswith(("shared/", "services/", "charts/"))]
    quotes = list_quotes((ROOT / "docs/operate/troubleshooting.md").read_text(encoding="utf-8"))

    assert quotes
    assert find_missing(quotes, sources) == []


def test_an_outdated_message_is_detected():
    """A comment with the old words doesn't count."""
    source = join_strings("a.py", 'fail(f"the port {port} is "\n"taken")  # the port is busy')
    page = "| message | fix |\n|---|---|\n| `the port … is taken` | `a` |\n| `the port … is busy` | b |"

    assert find_missing(list_quotes(page), [source]) == ["the port … is busy"]
