"""The message bus: one port with three implementations, in memory, over Postgres and over Kafka.

`port.py` is the interface. Both implementations use `key_queues.py`, which handles the hints of each execution in
order. In `kafka/`, `producer.py` sends, `member.py` polls and commits, `consumer.py` replaces a member that hangs, and
`tail.py` reads without a consumer group.
"""
