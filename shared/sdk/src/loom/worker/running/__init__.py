"""The run of one claimed execution: its event log, its trace, and the decision to park or complete it.

`run.py` executes it, `step_ends.py` chooses the event for a step's end, and `owned_log.py` decides when to write
events.

**A warm execution wakes.** The worker that parked it may still have its workflow function (`warm_cache.py`). If the
token shows that nobody else has owned it since, the function only gets the tail of the log, which comes with the claim
(ADR 17).

**A trace continues.** The store saves the trace context of each call with the events, outbox rows and timers that it
writes. So the worker or service that continues an execution can continue its trace (`segments.py`). The context never
decides whether a write is accepted.
"""
