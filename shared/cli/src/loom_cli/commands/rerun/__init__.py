"""`loom rerun` runs ended executions again."""
