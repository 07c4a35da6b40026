import re
from pathlib import PurePosixPath

from tests.repo.tree import list_files, read_texts

# Joined from pieces, so that this file doesn't contain the words.
REGISTRIES = [".".join(parts) for parts in (("pypi", "org"), ("pythonhosted", "org"), ("proxy", "golang", "org"))] + [
    "maven" + ".org",
    "maven" + ".apache.org",
    "npm" + "js.",
    "cr" + "ates.io",
]
ASSISTANTS = ["cl" + "aude", "chat" + "gpt", "co" + "pilot", "anth" + "ropic"]

MACHINE_PATH = re.compile(r"(?:^|[^\w.])/(?:work|farm|home/\w+|Users/\w+|root/\.\w+)/")
VAGUE = {"util", "utils", "common", "helper", "helpers", "manager", "managers", "base"}


def find_words(words: list[str], text: str) -> list[str]:
    """Return the words that a text contains as whole words, in any case."""
    return [word for word in words if re.search(rf"\b{re.escape(word)}", text, re.IGNORECASE)]


def is_tied_to_a_machine(text: str) -> bool:
    """Return whether the text names a folder that exists on one machine only."""
    return any(MACHINE_PATH.search(line) for line in text.splitlines())


def is_vague(path: str) -> bool:
    """Return whether a module or package has a name that says nothing about its content."""
    parts = PurePosixPath(path).with_suffix("").parts
    return path.endswith(".py") and not VAGUE.isdisjoint(parts)


def test_no_file_names_a_registry() -> None:
    """No file names a package registry, because the environment decides which one is used."""
    assert {path: found for path, text in read_texts() if (found := find_words(REGISTRIES, text))} == {}


def test_no_file_names_a_private_tool() -> None:
    """No file names a coding assistant."""
    assert {path: found for path, text in read_texts() if (found := find_words(ASSISTANTS, text))} == {}


def test_forbidden_words_are_detected() -> None:
    """Words are found in any case and within an address."""
    assert find_words(REGISTRIES, "see files." + REGISTRIES[1] + "/x") == [REGISTRIES[1]]
    assert find_words(ASSISTANTS, "by " + ASSISTANTS[0].upper()) == [ASSISTANTS[0]]
    assert find_words(ASSISTANTS, "a keyset cursor") == []


def test_no_file_names_a_path_of_one_machine() -> None:
    """No file contains a path that exists on one machine only."""
    assert [path for path, text in read_texts() if is_tied_to_a_machine(text)] == []


def test_path_of_one_machine_is_detected() -> None:
    """Such paths are detected. Addresses and relative paths are accepted."""
    assert is_tied_to_a_machine("cd /ho" + "me/ada/loom")
    assert is_tied_to_a_machine("x=/wo" + "rk/main")
    assert not is_tied_to_a_machine("GET /v1/work/1 and ../home/x and patch" + "work/main/")


def test_no_module_has_a_vague_name() -> None:
    """No module is called utils, common, helpers, manager or base."""
    assert [path for path in list_files() if is_vague(path)] == []


def test_vague_module_name_is_detected() -> None:
    """Such names are detected for modules and packages."""
    assert is_vague("shared/sdk/src/loom/utils.py")
    assert is_vague("tests/common/clock.py")
    assert not is_vague("shared/sdk/src/loom/kernel/backoff.py")
