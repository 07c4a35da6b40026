"""`loom shard` spreads namespaces over several Postgres servers."""
