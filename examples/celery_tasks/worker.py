"""The file for `loom run`: a job for each task of the application."""

from celery_on_loom import make_jobs
from tasks import app

globals().update(make_jobs(app))
