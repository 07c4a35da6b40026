"""The search of inputs for a text, and the excerpts that tell the rows of a list apart.

No index and no table serves a search. `queries.py` takes a page of the list, reads the events that have started these
runs, and returns a cursor. `comparisons.py` looks for the text in one input. A client with a codec gets the inputs
instead, and compares them itself (`loom.client.inputs`). `text.py` says how far a search has looked.
"""
