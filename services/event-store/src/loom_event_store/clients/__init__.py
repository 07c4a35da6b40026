"""The routes for clients: start a workflow, get its result or send it a message with one short request.

They have no rules of their own. Each turns a request into calls of the event store, and the answers into a small
document. `operations.py` says how to declare one, and `routes.py` lists them.
"""
