"""Long polls, and everything that wakes them after a write.

- `long_polls.py` keeps each poll open until it has something to return.
- `waiting_claims.py` lends the polls that wait for work to the writes that make some.
- `recent_looks.py` saves a poll its first read if this process has just seen that there is nothing.
- `wakeups.py` decides whom a write wakes: a poll in this process, the relay, or both.
- `relay.py` publishes the outbox to the bus, which reaches the polls of other replicas.
- `direct_hints.py` announces ends, starts and resumes without waiting for the relay.

**A worker waits for work.** Its poll has found nothing, and becomes a waiting claim. In Postgres, a start, a message
or a resume then claims for that poll in the same statement, and no hint is needed (`postgres/hand_overs.py`, ADR 16).
Otherwise the write wakes the poll, which asks the store again.
"""
