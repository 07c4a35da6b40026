"""The nouns of the kernel: events, heads, parks and hints, and the rules that need nothing else. It knows no call.

Begin with `events.py`, `heads.py` and `parks.py`. `payloads.py` has the members of each kind of event, and
`replay_flags.py` the differences between old and new logs. `legality.py` lists the events that may be written in each
status, and `fold.py` computes from an event log what its head must contain.
"""
