"""Reads LOOM_CODEC, and refuses a namespace or a schema that clients and workers would ignore."""

from __future__ import annotations

import os
import re
from pkgutil import resolve_name
from typing import Any
from urllib.parse import unquote_plus

from loom.client.values import Codec
from loom.stores.urls import is_database

_SCHEMA = re.compile(r"(?:search[_-]path|[?&]schema)=([^&]*?)(?:\s+-|&|$)", re.IGNORECASE)
_USUAL_SCHEMAS = {"", "public", "$user", "pg_catalog", "pg_temp", "extensions"}


class _Unchosen(str):
    """The default of the option `namespace`, which gives way to the environment or to a client's namespace."""


UNCHOSEN: str = _Unchosen("default")


def check_default_namespace(location: object) -> None:
    """Raise ValueError if a program that passes this URL or folder, but no namespace, may mean another namespace."""
    named = os.environ.get("LOOM_NAMESPACE")
    if not named:
        check_schema(str(location))
    elif named != "default":
        # Earlier releases ignored the variable here. If we obeyed it, their executions would be left behind.
        raise ValueError(
            f"LOOM_NAMESPACE is {named}, but Loom doesn't read it if you pass a URL or a folder: "
            f'pass namespace="{named}", or namespace="default" if your executions are there'
        )


def check_schema(url: str) -> None:
    """Raise ValueError if the URL has its own schema. Two environments that differ only in that would share a Loom."""
    if not is_database(url):
        return
    parameters = unquote_plus(url.partition("?")[2])
    for listed in _SCHEMA.findall(f"?{parameters}&{os.environ.get('PGOPTIONS', '')}"):
        if own := [name for each in listed.split(",") if (name := each.strip("\"'\\ ")) not in _USUAL_SCHEMAS]:
            raise ValueError(
                f"your Postgres URL chooses the schema {own[0]}, but all schemas of a database share one Loom: "
                "name a namespace for each environment, and name `default` for the one that has used Loom so far. "
                "Use LOOM_NAMESPACE, but in code that passes the URL use `namespace=`"
            )


def load_codec(target: str | None = None) -> Codec | None:
    """Return the codec that `target` or LOOM_CODEC names, or an instance if that is a class. Raises ValueError."""
    target = target or os.environ.get("LOOM_CODEC")
    if not target:
        return None
    # The commands also take the form secure.py:codec, and one variable must serve both.
    module_and_name = re.sub(r"[/\\]", ".", target.removeprefix("./").replace(".py:", ":"))
    try:
        found: Any = resolve_name(module_and_name)
    except (ImportError, AttributeError, ValueError) as error:
        raise ValueError(
            f"LOOM_CODEC={target} can't be imported ({error}): use the form secure:codec, with a module that is on "
            "Python's path and creates no client"
        ) from error
    if not (hasattr(found, "encode") and hasattr(found, "decode")):
        raise ValueError(f"LOOM_CODEC={target} is no object with `encode` and `decode`: use the form secure:codec")
    codec: Codec = found() if isinstance(found, type) else found
    return codec
