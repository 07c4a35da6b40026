"""Lists the tests and cases that cite each invariant. `make invariants` updates docs/internals/invariants.md."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping

from tests.fixtures.paths import ROOT

DOCUMENT = ROOT / "docs" / "internals" / "invariants.md"
CONFORMANCE = "shared/conformance/src/loom_conformance/"

_ROW = re.compile(r"^\| (I\d+) \| (.*) \| ?([^|]*) \|$")
_NUMBER = re.compile(r"^\W*(I\d+)\W*\|", re.MULTILINE)
_CITED = re.compile(r"\bI(\d+)\b(?:\.\.I(\d+)\b)?")

Citations = Mapping[str, set[str]]


def read_citations() -> Citations:
    """Return the tests and conformance suites that cite each invariant."""
    cited: dict[str, set[str]] = defaultdict(set)
    for path in sorted((ROOT / "tests").rglob("test_*.py")):
        if path.is_relative_to(ROOT / "tests" / "repo"):
            continue  # tests of the repository don't test Loom
        for number in list_cited(path.read_text("utf-8")):
            cited[number].add(f"`{path.relative_to(ROOT)}`")
    for path in sorted((ROOT / CONFORMANCE).glob("*.py")):
        for number in list_cited(path.read_text("utf-8")):
            cited[number].add(f"suite `{path.stem}`")
    return cited


def list_cited(text: str) -> set[str]:
    """Return the numbers of cited invariants, including those within a range such as `I32..I35`."""
    numbers: set[str] = set()
    for first, last in _CITED.findall(text):
        numbers |= {f"I{number}" for number in range(int(first), int(last or first) + 1)}
    return numbers


def update_document(document: str, cited: Citations) -> str:
    """Return the document with a new last column."""
    return "\n".join(_row(line, cited) for line in document.split("\n"))


def _row(line: str, cited: Citations) -> str:
    match = _ROW.match(line)
    if match is None:
        return line
    return f"| {match[1]} | {match[2]} | {_places(cited.get(match[1], set()))} |"


def _places(places: Iterable[str]) -> str:
    return ", ".join(sorted(places, key=lambda place: (not place.startswith("suite"), place))) or "nothing"


def list_untested(document: str) -> list[str]:
    """Return the invariants that no test or case cites. A malformed row counts, too, because it gets no citations."""
    rows = (_ROW.match(line) for line in document.split("\n"))
    tested = {row[1] for row in rows if row is not None and row[3] not in ("", "nothing")}
    return [number for number in _NUMBER.findall(document) if number not in tested]


if __name__ == "__main__":
    DOCUMENT.write_text(update_document(DOCUMENT.read_text("utf-8"), read_citations()), "utf-8")
