"""Starts and messages that take effect exactly if a transaction in the application's own Postgres commits."""
