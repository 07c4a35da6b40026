"""`loom dev` runs all four services in one process, and workers beside it."""
