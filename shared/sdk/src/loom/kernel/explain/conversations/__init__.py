"""The conversation of an execution's agents, which `loom show` and the console share.

`fold.py` turns one log into `entries.py`. `lines.py` joins those of a tree of executions with their timelines, which
have all states and times. `totals.py` adds up tokens and costs.
"""
