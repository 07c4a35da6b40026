"""The leases of a worker: their renewal, and what ends them early, such as signals, restarts and blocking code."""
