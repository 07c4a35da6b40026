"""The stream of updates, from which a browser shows an execution across all its runs.

- `route.py` has the request, and `messages.py` what the stream contains.
- `feed.py` decides when to read and what to send. `reader.py` reads the store, `pages.py` turns its answers into
  messages, and `connection.py` sends them.
- `../capacity.py` limits what all streams use together.

**A browser watches an execution.** The stream reads its log page by page, and goes from each run to the next
(`loom/client/runs.py`). The id of a message is the reader's position, so any replica can continue the stream.
"""
