import ast

from tests.repo.tree import read_texts

DRIVERS = {"sqlite3", "asyncpg"}
SPEAKS_SQL = (
    "services/event-store/src/loom_event_store/postgres/",
    "services/event-store/src/loom_event_store/sqlite/",
    "shared/servicekit/src/loom_servicekit/database/addresses.py",
    "shared/servicekit/src/loom_servicekit/database/connecting.py",
    "shared/servicekit/src/loom_servicekit/database/frugal_pool.py",
    "shared/servicekit/src/loom_servicekit/database/hosts.py",
    "shared/servicekit/src/loom_servicekit/database/inspection.py",
    "shared/servicekit/src/loom_servicekit/database/migrations.py",
    "shared/servicekit/src/loom_servicekit/database/notifications.py",
    "shared/servicekit/src/loom_servicekit/database/postgres.py",
    "shared/servicekit/src/loom_servicekit/database/probes.py",
    "shared/servicekit/src/loom_servicekit/database/roles.py",
    "shared/servicekit/src/loom_servicekit/database/sqlite.py",
)


def list_imports(source: str) -> set[str]:
    """Return the top-level packages that a module imports."""
    nodes = list(ast.walk(ast.parse(source)))
    plain = {alias.name for node in nodes if isinstance(node, ast.Import) for alias in node.names}
    taken = {node.module for node in nodes if isinstance(node, ast.ImportFrom) and node.module}
    return {name.partition(".")[0] for name in plain | taken}


def test_only_stores_and_servicekit_import_database_drivers() -> None:
    """Only the event stores and the service kit import database drivers."""
    packages = [(path, text) for path, text in read_texts(".py") if "/src/" in path]
    others = [(path, text) for path, text in packages if not path.startswith(SPEAKS_SQL)]

    assert [path for path, text in others if not DRIVERS.isdisjoint(list_imports(text))] == []


def test_driver_imports_are_detected() -> None:
    """Imports of a driver are detected in any form."""
    assert list_imports("def f():\n    import sqlite3 as s\n    from asyncpg.pool import Pool") == DRIVERS
