"""The part of the event store that SQLite and Postgres share."""
