"""Calls to Loom's services over HTTP.

`connection.py` has the timeouts, retries and errors. Calls that a process makes at the same time travel in one request
(`batching.py`). Callers that wait for results share requests, too (`polls.py`).
"""
