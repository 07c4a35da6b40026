"""Mistakes in a workflow function. Each *finding* names the user's line, and is a block, or else a warning.

`findings.py` decides between the two. `watcher.py` follows the calls of a running function, and compares them with the
table in `unsafe_calls.py`. `sources.py` reads what the code does with the result of a call.
"""
