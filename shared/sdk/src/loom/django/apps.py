"""The app's configuration, and its system checks."""

from __future__ import annotations

from pathlib import Path

from django.apps import AppConfig, apps
from django.core import checks
from django.core.exceptions import ImproperlyConfigured

from loom.django import project
from loom.django.connections import StepConnections
from loom.django.ignored_jobs import list_ignored_jobs
from loom.hooks import around_steps


class LoomConfig(AppConfig):  # type: ignore[misc]
    """The app `loom`. It opens nothing at startup, so that servers may fork."""

    name = "loom.django"
    label = "loom"
    verbose_name = "Loom"

    def ready(self) -> None:
        around_steps(StepConnections)
        checks.register(_check_location)
        checks.register(_check_jobs)


def _check_location(**_: object) -> list[checks.CheckMessage]:
    """Only warn, because tests and most commands need no Loom."""
    if project.locate_loom() is None:
        return [checks.Warning(project.NO_LOCATION, hint=project.USE_DEV, id="loom.W001")]
    try:
        project.require_loom()
    except ImproperlyConfigured as error:
        return [checks.Warning(str(error), id="loom.W001")]
    return []


def _check_jobs(**_: object) -> list[checks.CheckMessage]:
    """Only warn, because `loom run` may serve these jobs."""
    folders = {app.name: Path(app.path) for app in apps.get_app_configs()}
    return [
        checks.Warning(
            f"loomworker doesn't run {job.module}.{job.name}, because no app's workflows.py imports it",
            hint=f"add `from {job.module} import {job.name}` to {folders[job.app] / 'workflows.py'}",
            id="loom.W002",
        )
        for job in list_ignored_jobs(folders)
    ]
