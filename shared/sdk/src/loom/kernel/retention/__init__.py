"""The event store's half of retention: it lists, exports and deletes ended executions."""
