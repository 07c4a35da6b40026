"""Names and texts that are safe in generated code."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection
from hashlib import sha256
from itertools import chain, count
from unicodedata import normalize

NAME_CHARS = 60  # a class of Java is a file, whose name has those of a workflow, a model and a member

_PLAIN = re.compile(rf"_?[A-Za-z0-9][A-Za-z0-9_ ./:-]{{0,{NAME_CHARS}}}")


def name_workflows(workflows: Collection[str]) -> dict[str, str]:
    """Return a name such as `SendMail` for each workflow.

    If names collide, all of them get a digest. With numbers, a new workflow could take over the method of another.
    """
    names = {each: re.sub(r"^(?![A-Z])", "Workflow", capitalize(each)) for each in workflows}
    uses = Counter(map(fold, [*names.values(), "Workflow"]))  # `start_workflow` is the start without types
    return {
        workflow: name if uses[fold(name)] == 1 else name + sha256(workflow.encode()).hexdigest()[:8]
        for workflow, name in names.items()
    }


def claim_name(wanted: str, taken: set[str]) -> str:
    """Return the name of a model, with a number if necessary. Add the name to the folded ones in `taken`."""
    name = next(each for each in chain([wanted], (f"{wanted}{n}" for n in count(2))) if fold(each) not in taken)
    taken.add(fold(name))
    return name


def are_plain(names: Collection[str]) -> bool:
    """Return whether generators can make a different identifier of each of these members or choices."""
    return all(map(_PLAIN.fullmatch, names)) and len(set(map(fold, names))) == len(names)


def capitalize(name: str) -> str:
    """Return `SendMail` for `send_mail`. Letters lose their accents, and other scripts are left out."""
    letters = normalize("NFKD", name.replace("ß", "ss")).encode("ascii", "ignore").decode()
    return "".join(word[0].upper() + word[1:] for word in re.findall(r"[A-Za-z0-9]+", letters))[:NAME_CHARS]


def fold(name: str) -> str:
    """Return the part of a name that all generators and file systems keep."""
    return re.sub(r"[^a-z0-9]", "", name.lower())


def clean_text(text: str) -> str:
    """Return a description that can't end or break the comment into which a generator puts it."""
    printable = "".join(each if each.isprintable() or each == "\n" else " " for each in text)
    return printable.replace("*/", "* /").replace("\\u", "\\ u")  # Java reads such escapes even in comments
