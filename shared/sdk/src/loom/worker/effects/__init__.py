"""The effects of a workflow function: its commands, its status, and the outcome or bug with which it ends."""
