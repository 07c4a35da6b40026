"""Every event store accepts every call, whichever shard has its namespace.

`reach.py` says of each route whether it is local, forwarded or asked of all shards. `router.py` acts on that, with:

- `shard_map.py`, the cached placements, and `own_store.py`, which only lets a result count while they are fresh
- `hops.py`, which passes one request on, and its response or stream back, and `waits.py`, for those that last
- `all_shards.py`, which asks every shard, and `merges.py`, which makes one response of theirs

A request is only sent again after Elsewhere, which means that it had no effect, or with an idempotency key. It never
goes to another shard because its own is down.
"""
