"""The run of one claimed execution: its steps and waits, and the decision to park or complete it.

`run.py` executes it, and `step_ends.py` chooses the event for a step's end.

**A warm execution wakes.** The worker that parked it may still have its workflow function (`warm_cache.py`). If the
token shows that nobody else has owned it since, the function only gets the tail of the log, which comes with the claim
(ADR 17).
"""
