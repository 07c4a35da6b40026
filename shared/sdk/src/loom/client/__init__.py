"""The client for applications, and the HTTP implementations of the stores.

`executions.py` has `Client`, and each feature a module of its name. `payloads/` converts Python values to JSON and back
(ADR 15), and `values.py` passes them through the codec. Calls that a process makes at the same time travel in one
request (`batching.py`). Callers that wait for results share requests, too (`polls.py`).
"""
