"""The worker's side of a rerun: which call of the new run stands for which call of the old run.

`matcher.py` decides for each call whether it gets an old outcome, an old idempotency key or neither, or asks first.
It looks in `earlier_outcomes.py` and `earlier_keys.py`, and follows the operator's `answers.py`.
The log records each choice, so a replay only remembers what is used up.

No match is sure after a deploy, so one rule covers the rest: a run that succeeds lists what is left (`unclaimed.py`).
"""
