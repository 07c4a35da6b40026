"""All four services in one process, for `loom dev` and for `loom.embedded`.

`cluster.py` connects the services directly, for one process that has the data to itself. `shared_cluster.py` does so
for any number of processes on an application's Postgres. These wake each other through Postgres, and `stand_by.py`
leaves the leader leases to standalone services.

`store.py` is all that the SDK sees. It runs the services on a thread of their own, and takes calls from any event loop.
`calls.py` carries them out without HTTP, and `web.py` offers the console and REST.

`light.py` is the store of a `loom.Client` with a Postgres URL: one connection, and no services.
"""
