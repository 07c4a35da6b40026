"""The event store's half of an erasure: it lists a subject's executions, and deletes them and their large values.

The store keeps nothing about an erasure, and no other call asks whether there is one. `loom_retention.erasure` is the
other half.
"""
