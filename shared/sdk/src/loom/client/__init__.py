"""The client for applications.

`executions.py` has `Client`, and each feature a module of its name. `values/` converts Python values to JSON and back
(ADR 15). `event_store.py` is the event store as a client or worker reaches it, through `http/`.
"""
