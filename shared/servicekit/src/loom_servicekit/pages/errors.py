"""Errors as pages, for browsers."""

from __future__ import annotations

from htpy import div, p
from starlette.requests import Request
from starlette.responses import Response

from loom.errors import LoomError, Unauthenticated
from loom_servicekit.pages.frame import Page, show_page
from loom_servicekit.pages.login import show_form
from loom_servicekit.pages.parts import show_card, show_header


def show_error(error: LoomError, request: Request) -> Response:
    """Return a page with the error, and with a form for the key if that is missing or unknown."""
    asked_for = str(request.url.replace(scheme="", netloc=""))
    ask = show_form(asked_for) if isinstance(error, Unauthenticated) else None
    page = Page(
        title=error.title, main=[div(".narrow")[show_header(error.title), show_card(None, p[error.detail], ask)]]
    )
    return show_page(page, request, error.status)
