"""The rules of the audit, which compares each head with its event log, edges and inbox (I8).

`progress.py` reads a log, `comparison.py` and `deadlocks.py` find the differences, and `examination.py` puts these
together for a set of executions. `loom.kernel.audit.rows` has what an audit reads and remembers.
"""
