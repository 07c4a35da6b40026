"""The log of a rerun: where the old log is cut, which of its events are copied, and what that means for people.

A *command* is anything that a workflow function asks for, such as a step or a sleep. Its id is `branch/name/index`.
"""
