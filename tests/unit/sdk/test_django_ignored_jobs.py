"""The jobs of which Django's check `loom.W002` warns. `tests/system/sdk/test_django_checks.py` runs the check."""

import pytest

from loom.django.ignored_jobs import list_ignored_jobs

JOB = "import loom\n@loom.job\ndef send(): ..."


def list_ignored(folder, files):
    """Write the files of the apps `shop` and `mail`, and return the paths of their ignored jobs."""
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    return [f"{job.module}.{job.name}" for job in list_ignored_jobs({app: folder / app for app in ("shop", "mail")})]


@pytest.mark.parametrize(
    "text",
    [
        JOB,
        "import loom\n@loom.job(retry=None)\nasync def send(): ...",
        "import loom\n@loom.workflow\nasync def send(ctx): ...",
        "import loom as durable\n@durable.job\ndef send(): ...",
        "from loom import job\n@job\ndef send(): ...",
        "from loom import job as background\n@background()\ndef send(): ...",
        "import loom\nsend = loom.job(print)",
        "import loom\nsend = loom.job(retry=None)(print)",
    ],
)
def test_each_spelling_of_a_job_is_found(tmp_path, text):
    """The file would fail if anything imported it."""
    assert list_ignored(tmp_path, {"mail/tasks.py": f"import missing\n{text}"}) == ["mail.tasks.send"]


@pytest.mark.parametrize(
    ("file", "module"),
    [("jobs.py", "jobs"), ("tasks/__init__.py", "tasks"), ("tasks/smtp.py", "tasks.smtp")],
)
def test_each_usual_module_is_read(tmp_path, file, module):
    """The warning names the module to import from."""
    assert list_ignored(tmp_path, {f"mail/{file}": JOB}) == [f"mail.{module}.send"]


@pytest.mark.parametrize(
    "text",
    [
        "from django_rq import job\n@job\ndef bloom(): ...",
        "import loom\n@loom.step\ndef send(): ...",
        "import loom\npatient = loom.job(retry=None)",
        "import loom\n@loom.job\ndef send(:",
    ],
)
def test_other_code_is_no_job(tmp_path, text):
    """Invalid code must not break every command."""
    assert list_ignored(tmp_path, {"mail/tasks.py": text}) == []


@pytest.mark.parametrize(
    ("file", "text", "is_imported"),
    [
        ("mail/workflows.py", "from mail.tasks import send", True),
        ("mail/workflows.py", "from .tasks import send as send_mail", True),
        ("mail/workflows.py", "from .tasks import *", True),
        ("mail/workflows.py", "from . import tasks\nsend = tasks.send", True),
        ("mail/workflows/daily.py", "from ..tasks import *", True),
        ("shop/workflows.py", "from mail.tasks import send", True),
        ("shop/workflows.py", "from .tasks import *", False),
        ("mail/workflows.py", "import mail.tasks", False),
        ("mail/workflows.py", "from mail.tasks import other", False),
        ("mail/views.py", "from mail.tasks import send", False),
    ],
)
def test_only_an_import_in_a_module_workflows_counts(tmp_path, file, text, is_imported):
    """A worker only finds the jobs that are global names there."""
    ignored = list_ignored(tmp_path, {"mail/tasks.py": JOB, file: text})

    assert ignored == ([] if is_imported else ["mail.tasks.send"])
