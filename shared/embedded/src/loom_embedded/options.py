"""The choices of an embedded process. The services read all other settings from the environment."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True, kw_only=True)
class Options:
    """`leads`: the process may relay hints, sweep and fire timers. On SQLite it always does, because it is alone.

    `creates` and `migrates`: what it may do to the schemas of a Postgres database. `connections`: the size of its pool.
    `address`: the host and port on which it serves the console and REST. `large_values`: in place of LOOM_LARGE_VALUES.
    `workers`: how many it runs. `is_mounted`: the application may serve the console and REST itself.
    `link_key`: the key that requests to the `address` need if there is no access control.
    """

    leads: bool
    connections: int
    creates: bool = True
    migrates: bool = False
    address: tuple[str, int] | None = None
    link_key: str | None = None
    large_values: str | None = None
    workers: int = 0
    is_mounted: bool = False
