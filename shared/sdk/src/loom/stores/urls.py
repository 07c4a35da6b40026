"""The URLs that name a Postgres database instead of a server or a folder."""

import re

SCHEME = re.compile(r"postgres(ql)?(\+\w+)?://")


def is_database(url: str) -> bool:
    """Return whether this is meant as the URL of a Postgres database."""
    return SCHEME.match(url.strip()) is not None
