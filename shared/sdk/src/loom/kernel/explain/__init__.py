"""Explanations for people: `loom why`, the story and the timeline of an execution, and what waits in a queue."""
