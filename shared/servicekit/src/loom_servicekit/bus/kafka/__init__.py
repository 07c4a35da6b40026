"""The bus over Apache Kafka. Nothing else imports aiokafka.

Versions 0.14 and 0.15 of aiokafka have faults that this package works around. Check each again before an upgrade:

1. While a partition's leader is down but still in the client's metadata, the sends of an idempotent producer never fail
   and its `stop()` never returns. So `producer.py` has a deadline of its own, and closes the producer by force.
2. A batch that expires while its partition has no leader takes its sequence numbers with it. Every later send to that
   partition fails for as long as the producer lives. So the first failure replaces the producer, and the relay gives up
   before the producer's own timeout.
3. After a broker restart or a rebalance, a consumer may have dropped out of its group without raising an error.
   `watchdog.py` detects this, and `consumer.py` replaces the consumer.
4. A member that isn't polled leaves its group and doesn't rejoin, even if it had no partitions. So `member.py` never
   stops polling, not even while it is paused or drains.
5. Cancelling a poll disables the limit on the time between polls, so a member that hangs later keeps its partitions.
   Polls are never cancelled, they end by their own timeout.
6. `commit()` without arguments commits everything that was fetched, even if its handlers are still running. So
   `member.py` names the offsets, and only those of partitions that are assigned to it now.
7. A poll waits while the client calls the rebalance listener. If the listener needed a lock that is kept around the
   poll, both would wait for ever.
8. If its topic is missing, a consumer's `start()` blocks for 40 s, and a send fails as if the broker were down. So
   `topics.py` looks for the topics first, and hints for a missing one are withheld.
9. While a partition has no leader, the client logs 1,500 lines a second. `logs.py` limits them.
10. A client that is closed while its brokers are unreachable may go on requesting metadata for as long as the process
    lives. `leftovers.py` cancels that task until it has ended.
11. Every request for a topic's metadata lets the brokers create the topic, with their own defaults. No option prevents
    this, so the lines below change the request for all clients of the process.
12. A client that can't connect raises the same error for a closed port, a rejected certificate and a wrong password.
    `admin.py` connects once more to learn the cause.
13. A client uses the password and the certificates that it began with for every new connection. `security.py` replaces
    them in each.
14. A client takes a rejected token for a successful login. The broker then lists no brokers, and disconnects.
"""

from functools import partial

import aiokafka.admin.client
import aiokafka.client
from aiokafka.protocol.metadata import MetadataRequest

for _module in (aiokafka.client, aiokafka.admin.client):
    vars(_module)["MetadataRequest"] = partial(MetadataRequest, allow_auto_topic_creation=False)
