"""Debts that need an operator: undos that no worker runs unasked, and steps whose effect somebody has to check (I76).

The event log has the debts (`model/debts.py`), and the head counts them. `queries.py` reads those that are listed.
`needs.py` groups them for `loom needs`, and `reasons.py` explains them for `loom why`. A debt leaves the list when
`rules.py` dismisses it, or when a rerun takes it over.
"""
