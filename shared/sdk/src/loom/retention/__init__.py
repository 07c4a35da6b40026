"""The REST API of retention: its calls and their paths. Retention serves them, and the event store forwards them."""
