"""The event loop of a workflow function, with its tasks and its ways to wait."""
