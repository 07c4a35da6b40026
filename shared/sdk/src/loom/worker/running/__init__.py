"""The run of one claimed execution: its event log, its trace, and the decision to park or complete it."""
