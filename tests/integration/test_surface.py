"""Programs keep working: nothing that a release made public is removed or narrowed."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from tests.compatibility.records import RECORDS
from tests.compatibility.surface.facts import collect, list_breaks, read_surface
from tests.compatibility.surface.parts import PARTS


@pytest.mark.parametrize("part", PARTS)
@pytest.mark.parametrize("record", RECORDS, ids=lambda record: record.name)
def test_surface_of_the_release_is_kept(record: Path, part: str) -> None:
    """If this fails, keep the old form beside the new one. Don't change the record."""
    breaks = list_breaks(read_surface(record / f"{part}.yaml"), collect(PARTS[part]()))

    if breaks:
        pytest.fail("\n".join([f"These changes break programs of the release {record.name}:", *breaks]), pytrace=False)


@pytest.mark.parametrize(
    "path", ["heads.Head", "heads.Status", "calls.auditing.AuditFinding", "calls.auditing.Repaired"]
)
def test_path_in_an_earlier_reference_can_be_imported(path: str) -> None:
    """These classes have moved since the API reference showed their modules."""
    module, _, name = f"loom.kernel.{path}".rpartition(".")
    program = f"from {module} import {name}; import {module}; assert {module}.{name} is {name}"

    subprocess.run([sys.executable, "-c", program], check=True)
