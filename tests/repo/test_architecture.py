"""The files and functions exist that lead a new maintainer through the code."""

import re

import pytest

from tests.fixtures.paths import ROOT

SDK = ROOT / "shared/sdk/src/loom"
SERVICES = sorted(ROOT.glob("services/*/src/loom_*/app.py"))


def test_each_hop_of_the_order_names_a_function():
    """After a rename, update the table at the top of ARCHITECTURE.md."""
    rows = re.findall(r"^\| \d+ \|.*", (ROOT / "ARCHITECTURE.md").read_text("utf-8"), re.MULTILINE)
    folders = [SDK, *(app.parents[1] for app in SERVICES)]

    assert len(rows) > 10
    for row in rows:
        name, path = re.search(r"`([\w.]+)` in `(\S+)` \|$", row).groups()
        (file,) = (folder / path for folder in folders if (folder / path).exists())
        for part in name.split("."):
            assert re.search(rf"(def|class) {part}\b", file.read_text("utf-8")), row


@pytest.mark.parametrize("package", [app.parent for app in SERVICES], ids=lambda package: package.name)
def test_the_jobs_of_a_service_name_its_files(package):
    """A path is in the SDK's kernel, or in the service's own package."""
    jobs = (package.parents[1] / "README.md").read_text("utf-8").partition("## Jobs")[2]
    rows = "\n".join(line for line in jobs.splitlines() if line.startswith("|"))
    paths = re.findall(r"`(\w[\w/]*(?:\.py|\.sql|/))`", rows)

    assert paths
    assert [
        path for path in paths if not (SDK if path.startswith("kernel/") else package).joinpath(path).exists()
    ] == []


def test_the_event_store_s_readme_has_each_folder():
    """A new folder needs a row in the table under "Code"."""
    service = ROOT / "services/event-store"
    code = (service / "README.md").read_text("utf-8").partition("## Code")[2]
    folders = {module.parent.name for module in service.glob("src/loom_event_store/*/__init__.py")}

    assert set(re.findall(r"`(\w+)/`", code)) == folders | {"sql"}
