"""The parts that drive a workflow function: replayed events, attempts at steps, and deadlines.

**A step blocks.** Its last attempt is a STEP_RETRIED with the member `blocks`. From this event every owner knows that
the step waits for an operator (`blocked_steps.py`), and runs the other branches. A note lists such steps for
`loom why`.
"""
