"""The event store's half of retention: it lists, exports and deletes ended executions.

The store keeps each execution that a parent or a pin still needs, or whose log has grown since retention saw it
(`rules.py`). The head of a deleted execution stays as a tombstone. `loom_retention` is the other half.
"""
