"""Long polls, and everything that wakes them after a write."""
