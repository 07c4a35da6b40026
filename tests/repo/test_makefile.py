import re

from tests.fixtures.paths import ROOT
from tests.repo.tree import read_texts

TARGET = re.compile(r"^([a-z][a-z0-9-]*):(?!=)(.*)$", re.MULTILINE)
TARGET_AT_START = re.compile(r"^([a-z][a-z0-9-]*):")
RECIPE = re.compile(r"^([a-z][a-z0-9-]*):(?!=).*\n((?:\t.*\n)+)", re.MULTILINE)
MENTION = re.compile(r"`make ([a-z][a-z0-9 -]*[a-z])\b")


def read_targets(makefile: str) -> dict[str, str]:
    """Return the help text of each target, empty if it has none."""
    return {name: rest.partition("## ")[2].strip() for name, rest in TARGET.findall(makefile)}


def list_unknown_targets(document: str, targets: set[str]) -> list[str]:
    """Return the targets that a document names and the Makefile doesn't have."""
    return [word for mention in MENTION.findall(document) for word in mention.split() if word not in targets]


def read_makefile() -> str:
    """Return the text of the Makefile."""
    return (ROOT / "Makefile").read_text(encoding="utf-8")


def test_every_make_target_has_a_help_text() -> None:
    """`make` lists all targets, so each needs a help text and must be phony."""
    makefile = read_makefile()
    targets = read_targets(makefile)
    phony = re.search(r"^\.PHONY: (.*)$", makefile, re.MULTILINE)

    assert [name for name, text in targets.items() if not text] == []
    assert phony
    assert set(phony[1].split()) == set(targets)


def test_make_target_without_a_help_text_is_detected() -> None:
    """A target without a help text is detected."""
    assert read_targets("a: b ## Do a\nrun:\n\techo\nX := 1\nuv:= 2\n") == {"a": "Do a", "run": ""}


def test_documents_name_only_existing_make_targets() -> None:
    """Documents only name targets that exist."""
    targets = set(read_targets(read_makefile()))

    assert {path: found for path, text in read_texts(".md") if (found := list_unknown_targets(text, targets))} == {}


def test_unknown_make_target_is_detected() -> None:
    """A target that doesn't exist is detected."""
    assert list_unknown_targets("`make check tset` and `make demo`", {"check", "demo"}) == ["tset"]


def list_targets_ignoring_arguments(document: str, makefile: str) -> list[str]:
    """Return the targets that are documented with ARGS, one per line, and whose recipe doesn't use them."""
    documented = {name for line in document.splitlines() if "ARGS=" in line for name in TARGET_AT_START.findall(line)}
    recipes = dict(RECIPE.findall(makefile))
    documented |= set(re.findall(r"`make ([a-z][a-z0-9-]*) ARGS=", document))
    return sorted(name for name in documented if not re.search(r"\$\((ARGS|call pytest)\b", recipes[name]))


def test_documented_arguments_reach_their_make_target() -> None:
    """A target that ignores its arguments may run for hours instead of minutes."""
    makefile = read_makefile()
    contributing = (ROOT / "CONTRIBUTING.md").read_text(encoding="utf-8")

    assert list_targets_ignoring_arguments(contributing + makefile, makefile) == []


def test_make_target_that_ignores_arguments_is_detected() -> None:
    """A target that ignores its arguments is detected."""
    makefile = "a: ## Do a; ARGS=-x\n\trun a\nb: ## Do b; ARGS=-x\n\trun b $(ARGS)\n"

    assert list_targets_ignoring_arguments(makefile, makefile) == ["a"]


def test_links_in_documents_lead_to_existing_files() -> None:
    """Relative links in documents lead to existing files."""
    broken = [
        (path, target)
        for path, text in read_texts(".md")
        for target in list_links(text)
        if not ((ROOT / path).parent / target).exists()
    ]

    assert broken == []


def test_relative_links_are_found() -> None:
    """Links to files are found. Addresses and anchors are ignored."""
    assert list_links("[a](docs/a.md) [b](docs/b.md#c) [d](ht" + "tps://x) [e](#f)") == ["docs/a.md", "docs/b.md"]


def list_links(document: str) -> list[str]:
    """Return the relative targets of a document's links, without anchors."""
    targets = re.findall(r"\]\(([^)\s]+)\)", document)
    return [target.partition("#")[0] for target in targets if "://" not in target and not target.startswith("#")]
