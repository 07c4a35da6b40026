"""The output of a workflow function: its commands, its status, and the outcome or bug with which it ends.

**Code changes.** `ctx.patched` decides from the event log alone: a patch is on if the log has it, or has no later event
that stems from a new command (`patches.py`). `loom replay` reads open logs and replays them in child processes. A move
to another version only succeeds for the log that was replayed (`kernel/rules/versions.py`).
"""
