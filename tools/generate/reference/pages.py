"""The reference pages, each with the function that returns the texts of its generated sections by name."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path

from tests.fixtures.paths import ROOT
from tools.generate.reference import api, commands, metrics, protocol, settings

PAGES: dict[Path, Callable[[], Mapping[str, str]]] = {
    **{ROOT / "docs" / "api" / f"{name}.md": partial(api.render_page, name) for name in api.SECTIONS},
    commands.PAGE: commands.render_sections,
    ROOT / "docs" / "reference" / "settings.md": settings.render_sections,
    ROOT / "docs" / "operate" / "metrics.md": metrics.render_sections,
    ROOT / "docs" / "reference" / "protocol.md": protocol.render_sections,
}
