"""The services' role in Postgres: its creation and its settings, with whatever rights the database's owner has."""

from __future__ import annotations

import logging
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from loom_servicekit.database.tables import read_statements

if TYPE_CHECKING:
    from asyncpg import Connection

log = logging.getLogger(__name__)

ROLE_SETTINGS: Mapping[str, str] = {
    "default_transaction_isolation": "read committed",
    "plan_cache_mode": "force_custom_plan",
    "jit": "off",
    "lock_timeout": "2s",
    "idle_in_transaction_session_timeout": "5s",
}
"""The settings of the services' sessions. The server stores them, so they apply behind any pooler (H25)."""

_SQL = read_statements(__package__, "loom")


class RoleRefused(Exception):
    """The owner may not do what the services' role needs. The message says who can."""


async def prepare_role(connection: Connection, schemas: Sequence[str]) -> None:
    """Create and configure the role that the setting `loom.application` names. Raises RoleRefused.

    If the owner may not alter the role, the settings become the database's defaults. That is only done if the database
    has no tables outside of Loom's `schemas`, because they would also apply to other applications.
    """
    role = await connection.fetchval(_SQL["quote_role"].text)
    changes = await connection.fetchrow(_SQL["plan_settings"].text, list(ROLE_SETTINGS), list(ROLE_SETTINGS.values()))
    assert changes is not None
    if not await _is_allowed(connection, _SQL["create_role"].text):
        raise RoleRefused(
            f"the role {role} doesn't exist, and the database's owner may not create roles: have an administrator run "
            f"`CREATE ROLE {role} LOGIN PASSWORD '...'` and `{changes['for_role']}`, "
            "or pass --application with a role that exists"
        )
    await connection.execute(_SQL["admit_role"].text)
    if changes["for_role"] is None or await _is_allowed(connection, changes["for_role"]):
        return
    if changes["is_overridden"] or not await _set_defaults(connection, changes["for_database"], schemas):
        raise RoleRefused(
            f"the database's owner may not configure the role {role}: "
            f"connect as {role} or as an administrator, and run `{changes['for_role']}`"
        )


async def _set_defaults(connection: Connection, script: str | None, schemas: Sequence[str]) -> bool:
    """Return whether the settings are the database's defaults afterwards."""
    if script is None:
        return True
    if await connection.fetchval(_SQL["is_shared"].text, schemas) or not await _is_allowed(connection, script):
        return False
    log.warning("the owner may not configure the services' role, so its settings are now the database's defaults")
    return True


async def _is_allowed(connection: Connection, statements: str) -> bool:
    """Run the statements. Return False, with nothing changed, if the owner lacks a right."""
    from asyncpg import InsufficientPrivilegeError  # not at the top: reading a schema needs no driver

    try:
        async with connection.transaction():
            await connection.execute(statements)
    except InsufficientPrivilegeError:
        return False
    return True
