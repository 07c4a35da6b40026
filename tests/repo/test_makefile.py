import re
import subprocess
from functools import cache

import pytest

from tests.fixtures.paths import ROOT
from tests.repo.tree import read_texts

RULE = re.compile(r"^([a-z][a-z0-9-]*):(?!=| \w+ :=)(.*)$", re.MULTILINE)
MENTION = re.compile(r"`make ([a-z][a-z0-9 -]*[a-z0-9])\b(?: NAME=([a-z][a-z0-9-]*))?( ARGS=)?")


def make(*words):
    """Run make in the root, without the arguments of a make that runs this test."""
    command = ["env", "-u", "MAKEFLAGS", "-u", "MAKELEVEL", "make", *words]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True)


def read_rules(*files):
    """Return the help text of each target in these files, empty if it has none."""
    text = "".join((ROOT / file).read_text("utf-8") for file in files)
    return {name: rest.partition("## ")[2].strip() for name, rest in RULE.findall(text)}


@cache
def list_targets():
    """Return all targets that make knows, listed or not."""
    return {name for name, _ in RULE.findall(make("--print-data-base", "--question").stdout)} | {"bench-list"}


def list_mentions(document):
    """Return the targets that a document names, each with whether it gets arguments."""
    return [
        (f"{word}-{name}" if name else word, bool(arguments))
        for words, name, arguments in MENTION.findall(document)
        for word in words.split()
    ]


def ignores_arguments(target):
    """Return whether ARGS is missing from the commands of a target."""
    return "--the-marker" not in make("--dry-run", target, "ARGS=--the-marker").stdout


def test_make_lists_a_dozen_targets_under_headings():
    """A newcomer sees every target of the Makefile itself, and no drill or benchmark."""
    output = make().stdout
    listed = re.findall(r"^  ([a-z-]+) +\w", output, re.MULTILINE)

    assert listed == [name for name in read_rules("Makefile") if name != "help"]
    assert len(listed) <= 13
    assert "\n\nTry Loom\n  demo " in output


@pytest.mark.parametrize(
    ("words", "file", "prefix"),
    [(["drill"], "drills.mk", "drill-"), (["bench", "NAME=list"], "benchmarks.mk", "bench-")],
)
def test_every_drill_and_benchmark_is_listed(words, file, prefix):
    """Each has a help text, without which NAME wouldn't accept it."""
    names = [name.removeprefix(prefix) for name in read_rules(f"tools/make/{file}") if name.startswith(prefix)]

    assert re.findall(r"^  ([a-z0-9-]+) +\w", make(*words).stdout, re.MULTILINE) == names


@pytest.mark.parametrize("target", ["drill", "bench"])
def test_unknown_name_fails_with_the_valid_ones(target):
    """A typo must not pass as a proof."""
    done = make(target, "NAME=shrads")

    assert done.returncode == 2
    assert done.stdout.startswith("shrads is not a valid name.")
    assert "\n  shards " in done.stdout


@pytest.mark.parametrize(
    ("arguments", "needs_servers"),
    [
        ("tests/unit", False),
        ("./tests/unit/kernel -k park", False),
        ("-k park", True),
        ("tests/unit tests/integration", True),
    ],
)
def test_only_tests_with_servers_ask_for_programs(arguments, needs_servers):
    """Somebody without root can still run the unit tests."""
    assert ("tools.programs" in make("--dry-run", "test", f"ARGS={arguments}").stdout) == needs_servers


def test_documents_name_only_existing_make_targets():
    """Documents only name targets, drills and benchmarks that exist."""
    named = {(path, target) for path, text in read_texts(".md") for target, _ in list_mentions(text)}

    assert {(path, target) for path, target in named if target not in list_targets()} == set()


def test_mentions_of_make_targets_are_found():
    """A mention may have several targets, a name and arguments."""
    found = list_mentions('`make check tset` and `make drill NAME=strom ARGS="-x"`')

    assert found == [("check", False), ("tset", False), ("drill-strom", True)]
    assert {"check", "drill-storm"} <= list_targets()
    assert not {"tset", "drill-strom"} & list_targets()


def test_documented_arguments_reach_their_make_target():
    """A target that ignores its arguments may run for hours instead of minutes."""
    rules = read_rules("Makefile", "tools/make/drills.mk", "tools/make/benchmarks.mk")
    pages = (text for path, text in read_texts(".md") if path.startswith(("CONTRIBUTING", "services/", "tools/")))
    mentions = list_mentions("\n".join(pages))
    documented = {name for name, text in rules.items() if "ARGS=" in text} | {name for name, has in mentions if has}

    assert sorted(filter(ignores_arguments, documented)) == []


def test_make_target_that_ignores_arguments_is_detected():
    """`make clean` takes no arguments."""
    assert ignores_arguments("clean")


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
