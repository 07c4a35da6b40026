"""The installation uses uv with the user's settings for pip, and pip where uv won't do."""

import sys

import pytest

from tools import install

LISTED = """\
:env:.timeout='90'
global.index-url='scheme://first/simple'
global.timeout='15'
global.trusted-host='\\nfirst\\nsecond'
install.index-url='scheme://second/simple'
list.format='columns'
"""


@pytest.fixture
def programs(tmp_path, monkeypatch):
    """Put a uv that exits with UV_CODE and a pip that succeeds in place of the real ones. Return their record."""
    record = tmp_path / "record"
    for name, code in (("uv", "$UV_CODE"), ("pip", "0")):
        (tmp_path / name).write_text(f'#!/bin/sh\necho {name} "$@" >> {record}\nexit {code}\n')
        (tmp_path / name).chmod(0o755)
    monkeypatch.setattr(install, "UV", tmp_path / "uv")
    monkeypatch.setattr(install, "PIP", (tmp_path / "pip",))
    return record


def test_settings_of_pip_become_variables_of_uv():
    """The environment wins over the section of `pip install`, and that over the global section."""
    variables = install.translate(install.read_settings(LISTED))

    assert variables["UV_DEFAULT_INDEX"] == "scheme://second/simple"
    assert variables["UV_HTTP_TIMEOUT"] == "90"
    assert variables["UV_INSECURE_HOST"] == "first second"


def test_missing_folder_of_links_is_left_out(tmp_path):
    """A missing folder only makes pip warn, but uv would fail."""
    links = f"{tmp_path} {tmp_path}/missing scheme://wheels"

    assert install.translate({"find-links": links})["UV_FIND_LINKS"] == f"{tmp_path},scheme://wheels"


def test_setting_that_uv_would_ignore_leaves_the_work_to_pip(monkeypatch, capsys):
    """With `no-index`, uv would ask a registry that the user has switched off."""
    monkeypatch.setattr(install, "PIP", (sys.executable, "-c", "print(\"global.no-index='true'\")"))

    assert install.prepare_uv() is None
    assert "your setting no-index" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("variables", "expected"), [({"UV_CODE": "0"}, ["uv"]), ({"UV_CODE": "1"}, ["uv", "pip"]), (None, ["pip"])]
)
def test_pip_installs_unless_uv_has(programs, variables, expected):
    """Both programs check the hashes."""
    assert install.install("installing", ["--require-hashes"], variables)

    calls = [line.split() for line in programs.read_text().splitlines()]
    assert [(call[0], call[-1]) for call in calls] == [(name, "--require-hashes") for name in expected]


def test_long_command_reports_that_it_still_runs(tmp_path, monkeypatch):
    """The command only ends after the second line has been printed."""
    printed, enough = [], tmp_path / "enough"
    monkeypatch.setattr(install, "SILENT_S", 0.01)
    monkeypatch.setattr("builtins.print", lambda line, **_: (printed.append(line), printed[1:] and enough.touch()))

    assert install.run("waiting", ["sh", "-c", f"until [ -e {enough} ]; do sleep 0.01; done"])
    assert printed[1].startswith("  still waiting, after ")
