"""The stream of updates, from which a browser shows an execution across all its runs.

- `route.py` has the request, and `messages.py` what the stream contains.
- `feed.py` decides when to read and what to send. `reader.py` reads the store, `pages.py` turns its answers into
  messages, and `connection.py` sends them.
- `../capacity.py` limits what all streams use together.
"""
