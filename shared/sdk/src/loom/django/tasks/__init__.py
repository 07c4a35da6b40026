"""A backend for `django.tasks`, which needs Django 6: `TASKS = {"default": {"BACKEND": "loom.django.tasks.Backend"}}`.

One workflow runs all tasks, because a worker only claims the workflows that it lists. `calls.py` has the input of that
workflow, `runs.py` the workflow and its step, and `results.py` turns an event log into Django's `TaskResult`.
`misfits.py` leaves a task to a newer worker during a deploy.
"""

from loom.django.tasks.backend import Backend

__all__ = ["Backend"]
