"""The rules of the event store, as pure functions. Time, epoch and random numbers are arguments.

The core has five folders, and each only imports those before it: `model`, `calls`, `store`, `text` and `rules`. The
other folders are features, which build on the core. Only `decide.py` knows them all.

One row per execution, its head, decides every write. Five laws keep that true, whatever store has the row:

1. A guard names only columns of the row that it updates. After a lock wait Postgres looks at that row again, but not
   at other tables: a guard that reads those lets two rivals win (H24).
2. The guard is equality of incarnation, token and grant. A greater token does not mean a newer owner, but a store that
   has lost history. A guard that accepts it lets two owners write after a failover (H9).
3. Every surface has the same guard. If one were spared, even for harmless kinds of event, a worker that has lost its
   execution could still write there.
4. Every change of ownership, and every end, is a compare-and-set on what the caller saw, the incarnation first. Without
   it a late caller throws out an owner that it has never seen. So a reference to a park, a timer, a child or a parent
   includes its incarnation; only a person may write `*` instead. Send, cancel, attach and result name a chain.
5. Time never decides whose write counts. A lease only settles who may try: a live one is not taken, not even by its own
   owner, and an expired one writes nothing, even if nobody has taken over yet. The clock is the store's own. A wrong
   one can't give an execution two histories, but it does harm: it ends timers early or late, and makes fresh data look
   old. So nothing is deleted for its age while the clock of Postgres is far ahead of a service's.
"""
