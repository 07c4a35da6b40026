"""The replay: `instance.py` feeds the event log to a workflow function. The other modules keep what the log says.

**A step blocks.** The step's last attempt is a STEP_RETRIED with the member `blocks`. From this event every owner knows
that the step waits for an operator (`blocked_steps.py`), and runs the other branches. A notice lists such steps for
`loom why`.
"""
