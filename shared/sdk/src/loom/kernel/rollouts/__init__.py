"""Rollouts: an operator chooses the versions that starts by name and starts with `follows_rollout` get.

The choice is one row for each workflow and queue (`rules.py`). A start reads that row in the statement that finds the
newest version (`rules/start.py`), so no replica has a cache. A start with `follows_rollout` has a version of its own,
which it only gives up for one with equal schemas (`store/version_schemas.py`).

The start's event says that the store may choose. `moves.py` only moves such executions, and only if their
`arguments.py` keep their meaning. `queries.py` reports which versions are still needed, and `pinned.py` which starts
ignore the choice. `differences.py` compares two versions for people.
"""
