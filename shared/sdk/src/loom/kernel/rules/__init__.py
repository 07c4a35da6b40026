"""One module per family of calls. Each function is pure: it gets a view, a call and a TxContext, and returns a Change.

A rejected call raises a LoomError.
"""
