"""Steps with `process=True`. An attempt is a thread of the worker, which talks to a process that Loom can kill.

```
worker ─orders─▶ keeper ──fork──▶ step's process ──▶ its subprocesses
   └───────────────calls────────────────┘
```

In the worker, `pool.py` lends the processes, and `process.py` talks to one. `watch.py` ends those that are idle or use
too much memory, and `numbers.py` chooses their number. `room.py` decides how much work the worker claims for them, and
`claims.py` polls for that work.

`keeper.py` kills the step's process and its descendants when the socket for `orders` closes. `child.py` is the
main function of the step's process, and `program.py` imports the user's code there. `views.py`, `logs.py` and
`errors.py` have both ends of what crosses the `calls`: `this_step()`, log records and exceptions. `values.py` packs
the values of a record, and `messages.py` has the format of the calls. ADR 31 says why the pool is our own.
"""
