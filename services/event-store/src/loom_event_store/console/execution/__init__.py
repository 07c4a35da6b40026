"""The pages of one execution: its overview, its conversation, its steps and its event log."""
