"""The descriptions of members in OpenAPI.

A member gets the first of these that exists:

1. The sentences after "`member`:" in the docstring of its class.
2. The entry for its class in `descriptions.toml`.
3. The entry in the table `everywhere` of that file, for a name that means the same in many classes.
"""

from __future__ import annotations

import re
import tomllib
from collections.abc import Collection, Mapping
from functools import cache
from importlib.resources import files
from typing import Any

EVERYWHERE = "everywhere"

_SENTENCE_END = re.compile(r"(?<=\.) (?=`)")
_CITATION = re.compile(r" \([IH][0-9]+\)")
_NAMES = re.compile(r"((?:`\w+`(?:, | and )?)+): (.+)")


def describe_members(name: str, schema: Mapping[str, Any]) -> dict[str, Any]:
    """Return the schema of the class with this name, with a description for each member that has one."""
    table, members = read_table(), schema["properties"]
    texts = {**table[EVERYWHERE], **table.get(name, {}), **read_docstring(schema.get("description", ""), members)}
    described = {member: {**members[member], "description": texts[member]} for member in members.keys() & texts}
    return {**schema, "properties": {**members, **described}}


@cache
def read_table() -> Mapping[str, Mapping[str, str]]:
    """Return the descriptions in the file, by class and member."""
    return tomllib.loads(files(__package__).joinpath("descriptions.toml").read_text("utf-8"))


def read_docstring(docstring: str, members: Collection[str]) -> dict[str, str]:
    """Return what a docstring says about single members. Each text ends with its paragraph, or at the next member."""
    texts: dict[str, str] = {}
    for paragraph in re.split(r"\n\n|\n- ", _CITATION.sub("", docstring)):
        names: list[str] = []
        for part in _SENTENCE_END.split(" ".join(paragraph.split()).removeprefix("- ")):
            if found := _NAMES.fullmatch(part):
                names = [name for name in re.findall(r"\w+", found[1]) if name in members]
                texts |= dict.fromkeys(names, _as_sentence(found[2]))
            elif names and part.split("`")[1] in {*members} - {*names}:
                names = []
            else:
                texts |= {name: f"{texts[name]} {part}" for name in names}
    return texts


def _as_sentence(text: str) -> str:
    return text[0].upper() + text[1:].removesuffix(".") + "."
