"""Storage in SQLite and Postgres: connections, statements and migrations."""
