"""The event log of a claimed execution. `event_factory.py` builds events, and `owned_log.py` writes them.

**A trace continues.** The store saves the trace context of each call with the events, outbox rows and timers that it
writes. So the worker or service that continues an execution can continue its trace (`segments.py`). The context never
decides whether a write is accepted.
"""
