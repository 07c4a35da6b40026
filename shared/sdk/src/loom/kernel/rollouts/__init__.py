"""Rollouts: an operator chooses the versions that starts by name get.

The choice is one row for each workflow and queue (`rules.py`). A start reads that row in the statement that finds the
newest version (`rules/start.py`), so no replica has a cache. The start's event notes that the store has chosen, and
`moves.py` only moves such executions. `queries.py` reports which versions are still needed.
"""
