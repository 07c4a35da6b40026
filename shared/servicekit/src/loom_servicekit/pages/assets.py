"""The few files that pages load: style sheets, scripts and an icon."""

from __future__ import annotations

from hashlib import sha256
from importlib.resources import files
from pathlib import PurePath

from fastapi import APIRouter
from starlette.responses import Response

from loom.errors import NotFound
from loom_servicekit.access.gate import needs

_MEDIA_TYPES = {".css": "text/css", ".svg": "image/svg+xml", ".js": "text/javascript"}
_HEADERS = {"Cache-Control": "public, max-age=31536000, immutable", "X-Content-Type-Options": "nosniff"}
_published: dict[str, bytes] = {}


def publish(package: str) -> tuple[str, ...]:
    """Serve the style sheets, scripts and icons in a package's folder, and return their names."""
    found = {file.name: file for file in files(package).iterdir() if PurePath(file.name).suffix in _MEDIA_TYPES}
    for name, file in found.items():
        content = file.read_bytes()
        assert _published.setdefault(name, content) == content, f"two packages have a file {name}"
    return tuple(sorted(found))


def address_of(name: str) -> str:
    """Return the file's address. It changes with the content, so that browsers can cache the file for ever."""
    return f"assets/{name}?{sha256(_published[name]).hexdigest()[:12]}"


OF_EVERY_PAGE = publish(__package__)

router = APIRouter(include_in_schema=False)


@router.get("/assets/{name}")
@needs(None)
async def read_asset(name: str) -> Response:
    """Return one of the files. Raises NotFound if there is none of this name."""
    if name not in _published:
        raise NotFound(f"there is no file {name}")
    return Response(_published[name], headers=_HEADERS, media_type=_MEDIA_TYPES[PurePath(name).suffix])
