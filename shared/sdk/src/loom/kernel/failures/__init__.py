"""Failed and blocked executions by their cause, and everything else that needs attention.

**An execution fails, times out or blocks.** A trigger adds a row to `troubles`, and removes it when the head moves on.
The next query reads the error and line from the log, and stores them in that row (`rows.py`). `queries.py` lists the
rows by cause. `needs.py` adds findings, failing steps, messages, approvals, schedules and queues, for `loom needs`.
"""
