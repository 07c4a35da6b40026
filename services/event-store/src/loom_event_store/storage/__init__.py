"""The part of the event store that SQLite and Postgres share. It runs the statements of `../sql/` by their names.

- `store.py` is the class that both stores extend. `best_effort.py` records refusals and polls beside its calls.
- `view.py` is the kernel's view of the tables, and `rows.py` converts the core's rows.
- `audit.py`, `failures.py`, `flow_control.py` and `schedules.py` have both for one feature.
- `stats.py` has the numbers of the charts, and `gauges.py` those of the metrics.
"""
