"""Failed and blocked executions by their cause, and everything else that needs attention.

**An execution fails or blocks.** A trigger adds a row to the table `troubles`, and removes it when the head moves on.
The next query reads the error and line from the log, and stores them in that row (`rows.py`). `queries.py` lists the
rows by cause. `attention.py` adds findings, approvals, schedules and queues, for `loom needs`.
"""
