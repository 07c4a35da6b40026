"""The run of one claimed execution, from its replay until it parks, blocks, ends or is released.

Begin with `run.py`, which has the order of all actions in one loop, and `phases.py`. Four parts carry the actions out,
and each only calls those below it:

- `starter.py` records new commands, and passes each to its part.
- `exits.py` parks, blocks, ends or releases the execution.
- `steps.py` owns the open steps. `step_states.py` has their states, and the table of their fates at the end of a run.
- `waits.py` owns the waits for timers, messages and children.

The other modules serve these parts, each for one feature. `step_ends.py` chooses the event for the end of an attempt.

**A warm execution wakes.** The worker that parked the execution may still have its workflow function (`warm_cache.py`).
If the token shows that nobody else has owned the execution since, the function only gets the tail of the log, which
comes with the claim (ADR 17).
"""
