"""The division of workflows between a worker's two polls."""

from loom.worker.step_processes import claims
from loom.worker.step_processes.pool import ProcessPool

WORKFLOWS = ("django.task@0", "django.task@process", "parse@1", "parse@2", "mail@0")


def list_light():
    """Return the workflows that a worker claims although its processes are busy."""
    pool = ProcessPool(1, {"django.task@process", "parse@2"}, lambda: None, is_default=False, has_suspect=bool)
    light, _ = claims.divide_polls(pool.room, "default", WORKFLOWS)
    return light._list_workflows()


def test_versions_share_a_poll_except_those_of_djangos_tasks():
    """A password mail must not wait behind parsers."""
    assert list_light() == ("django.task@0", "mail@0")


def test_without_the_exemption_all_tasks_wait_for_a_process(monkeypatch):
    """The mutant."""
    monkeypatch.setattr(claims, "_DIVIDED_BY_VERSION", set())

    assert list_light() == ("mail@0",)
