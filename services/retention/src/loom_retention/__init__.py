"""The service that archives and deletes executions that ended long ago.

**An execution is deleted.** `sweep.py` lists what has expired for each workflow and final status. `removal.py` audits,
archives and deletes a page at a time. The event store has the last word (`loom.kernel.retention`).

**A subject is erased.** `erasure/` does that, under the same leader lease.
"""
