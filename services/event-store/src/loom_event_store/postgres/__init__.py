"""The event store in Postgres. Frequent calls are one SQL function each, the kernel's `decide` performs the others.

- `store.py` chooses the way of each call.
- `functions/` has the SQL functions. `calls.py`, `appends.py`, `claims.py` and `hand_overs.py` call them.
- `coverage.py` lists the members of calls that each function covers.
- `optimistic/` lets the kernel decide an owner's other calls in two statements, with no lock between them.
- `kernel_decisions.py` locks the heads for the kernel, which reads through `view.py`. `writes.py` encodes its change.
- `epochs.py` fences the workers from before a failover, and `canary.py` checks that only one of two writers wins.
- `migrations/` makes the tables, and `schema.sql` shows the result. `loom migrate` also replaces all functions each
  time it runs. They have no checksum, so a new text reaches a database without a migration.

**Calls share a transaction.** A commit costs more than the rest of a call, so calls that wait for the database at the
same time go together (`batches.py`). Each function takes an array of calls, checks and writes in one round trip, and
returns a row for each call that it has made. If it returns none for a call, the kernel decides that call.

Calls that share a transaction never wait for a head: if an execution is locked, its call is decided alone
(`frequent.py`). Short reads share a statement, too (`shared_reads.py`). Further writes and messages for the same
execution wait in the process, not at its row lock, where each would occupy a connection (`keyed_lock.py`). For the
same reason, only one renewal at a time waits for a lock (`locked_renewals.py`).
"""
