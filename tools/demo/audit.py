"""The demo's workflows: a parent that audits every package of an environment, with one child for each.

This file imports nothing of the demo, so that `loom run` can also run it alone.
"""

from __future__ import annotations

import base64
import hashlib
import os
import time
from contextlib import suppress
from importlib import metadata
from pathlib import Path
from typing import Any

import loom
from loom.worker.registry import Workflow

SIDE_FILE = "LOOM_DEMO_SIDE_FILE"


def list_packages() -> list[str]:
    """Return the names of the packages that can be audited: their RECORD must name hashed files."""
    found = metadata.distributions()
    return sorted({dist.name for dist in found if ",sha" in (dist.read_text("RECORD") or "")})


@loom.step
def verify(name: str) -> dict[str, Any]:
    """Compare every file of a package with the hash in its RECORD. This blocks, so it runs in a thread."""
    dist = metadata.distribution(name)
    hashed = [file for file in dist.files or () if file.hash]
    changed = [str(file) for file in hashed if not _is_intact(file)]
    _wait_while_held(name)
    _pay(name)
    return {
        "name": name,
        "version": dist.version,
        "licence": dist.metadata.json.get("license_expression") or dist.metadata.json.get("license") or "not stated",
        "files": len(hashed),
        "bytes": sum(_size(file) for file in hashed),
        "changed": changed,
    }


def _is_intact(file: metadata.PackagePath) -> bool:
    assert file.hash is not None
    path = Path(str(file.locate()))
    if not path.exists():
        return False
    digest = hashlib.new(file.hash.mode, path.read_bytes()).digest()
    return base64.urlsafe_b64encode(digest).rstrip(b"=").decode() == file.hash.value


def _size(file: metadata.PackagePath) -> int:
    path = Path(str(file.locate()))
    return path.stat().st_size if path.exists() else 0


def locate_hold(folder: Path, name: str) -> Path:
    """Return the folder whose existence makes the step of this package wait."""
    return folder / f"{name}.hold"


def _wait_while_held(name: str) -> None:
    """Wait while the demo holds this step to kill or freeze its worker, and leave the worker's pid for it."""
    hold = locate_hold(Path(os.environ[SIDE_FILE]).parent, name)
    with suppress(FileNotFoundError):
        while True:
            (hold / str(os.getpid())).touch()
            time.sleep(0.05)


def _pay(name: str) -> None:
    """Write a line to a file outside of Loom. Steps run at least once, so a line may appear twice."""
    line = f"{name} {os.getpid()}\n".encode()
    file = os.open(os.environ[SIDE_FILE], os.O_WRONLY | os.O_APPEND | os.O_CREAT)
    try:
        os.write(file, line)
    finally:
        os.close(file)


@loom.workflow(name="demo.audit-one")
async def audit_one(ctx: loom.Context, name: str) -> dict[str, Any]:
    """Return the finding on one package."""
    finding: dict[str, Any] = await verify(name)
    return finding


@loom.workflow(name="demo.audit")
async def audit(ctx: loom.Context, names: list[str]) -> dict[str, Any]:
    """Audit all packages, sleep, wait for an approval, and report."""
    children = [await ctx.start_child(audit_one.options(key=name), name) for name in names]
    findings = await ctx.gather(*children)
    await ctx.sleep(3)
    approval = await ctx.receive("approved")
    return {
        "approved_by": approval["by"],
        "packages": len(findings),
        "files": sum(finding["files"] for finding in findings),
        "bytes": sum(finding["bytes"] for finding in findings),
        "changed": [finding["name"] for finding in findings if finding["changed"]],
        "without_licence": [finding["name"] for finding in findings if finding["licence"] == "not stated"],
    }


WORKFLOWS: tuple[Workflow[..., Any], ...] = (audit, audit_one)
