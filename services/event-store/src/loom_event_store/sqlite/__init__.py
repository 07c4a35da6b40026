"""The event store in one SQLite file, the default. The kernel decides every call.

`store.py` opens the transaction. The kernel reads it through `snapshot.py`, and `writes.py` applies the change.
`claims.py` finds the candidates for a poll, and `flow_control.py` keeps the lanes. `migrations/` makes the tables.
"""
