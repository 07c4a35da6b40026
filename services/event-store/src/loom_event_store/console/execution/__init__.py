"""The pages of one execution: its overview, its steps and its event log."""
