"""The conveyor for jobs (ADR 33). One call ends the finished jobs and begins the next, and none has a run.

The conveyor only knows the first attempt that soon returns a small result. In every other case a `Run` takes the
attempt over, with its task, thread or process. So only a run handles retries, timeouts, cancels, pauses and outages.

- `kinds.py` chooses the jobs that may enter.
- `conveyor.py` makes the exchanges, and keeps count of the worker's places.
- `conveyed_job.py` calls one job's function, and makes its end or hands it over.
"""
