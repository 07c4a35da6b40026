"""The duties of a worker beside its runs: it publishes its workflows, schedules and limits, and serves routed steps."""
