"""The system checks of the app `loom.django`, as `manage.py check` prints them."""

import shutil
import subprocess
import sys

from tests.fixtures.cli.processes import environ
from tests.fixtures.paths import ROOT

TASKS = "import loom\nprint('imported')\n@loom.job\ndef remind(): ...\n"
FIND = "from loom_cli.loading.django_apps import find_work; print(find_work(bool))"


def test_a_job_in_tasks_py_gets_a_warning_whose_advice_works(tmp_path):
    """The check doesn't import the file."""
    folder = shutil.copytree(ROOT / "examples" / "django_shop", tmp_path / "shop")
    (folder / "mail" / "tasks.py").write_text(TASKS)

    def manage(*words):
        command = [sys.executable, "manage.py", *words]
        return subprocess.check_output(command, cwd=folder, env=environ(), stderr=subprocess.STDOUT, text=True)

    warning = manage("check")
    assert "(loom.W002) loomworker doesn't run mail.tasks.remind" in warning
    assert "imported" not in warning

    with (folder / "mail" / "workflows.py").open("a") as file:
        file.write(warning.split("`")[1])
    checked = manage("shell", "-c", f"from django.core.management import call_command; call_command('check'); {FIND}")
    assert "no issues" in checked
    assert "<job remind@0>" in checked
