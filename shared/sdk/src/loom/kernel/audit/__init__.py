"""The audit, which compares each head with its event log, edges and inbox (I8).

`log_reader.py` reads a log. `checks.py`, `deadlocks.py` and `flow_control.py` find the differences, and
`examination.py` puts these together for a set of executions, in one snapshot.

**An execution is audited.** The store remembers the fold, the hash chain and the findings in the table `audits`
(`rows.py`), so the next audit only reads new events. An open finding is also a pin. A repair audits again under the
head's lock (`repair.py`, ADR 18).
"""
