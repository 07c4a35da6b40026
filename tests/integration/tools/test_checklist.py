"""`make check-release`, with commands of the shell as its drills."""

import subprocess

import pytest

from tests.fixtures.paths import ROOT
from tools.drills import checklist

COMMANDS = {
    "first": ["sh", "-c", "echo first >> ../runs; echo '== 3 passed =='"],
    "second": ["sh", "-c", "echo second >> ../runs; echo 1 violation; echo 'make: *** Error 1'; test -e ../fixed"],
    "third": ["sh", "-c", "echo third >> ../runs"],
}


@pytest.fixture
def check(tmp_path):
    """Return a function that runs the drills in a new repository. It returns the exit code and the drills that ran."""
    root = tmp_path / "repository"
    (root / "shared").mkdir(parents=True)
    (root / "shared/code.py").write_text("1")
    script = "git init -q && git add . && git -c user.name=test -c user.email=test@localhost commit -qm first"
    subprocess.run(script, shell=True, cwd=root, check=True)

    def run(commands=COMMANDS, **options):
        (tmp_path / "runs").write_text("")
        code = checklist.check(commands, root, tmp_path / "results", **options)
        return code, (tmp_path / "runs").read_text().split()

    return run


def test_a_second_run_only_repeats_the_failed_drill(check, tmp_path, capsys):
    """The table has the drill's own last line, not that of make."""
    assert check() == (1, ["first", "second", "third"])
    first, second, _ = (line for line in capsys.readouterr().out.splitlines()[-5:-2])
    assert first.endswith(" 3 passed")
    assert "FAILED" in second
    assert second.endswith(" 1 violation")

    (tmp_path / "fixed").touch()

    assert check() == (0, ["second"])
    assert check(is_fresh=True) == (0, ["first", "second", "third"])


@pytest.mark.parametrize("file", ["shared/code.py", "shared/new.py", "pyproject.toml"])
def test_a_pass_only_counts_for_its_source(check, tmp_path, file):
    """The change isn't committed, and a later drill makes it."""
    (tmp_path / "fixed").touch()

    assert check({**COMMANDS, "edit": ["sh", "-c", f"echo 2 > {file}"]})[0] == 1
    assert check() == (0, ["first", "second", "third"])


def test_a_pass_outlasts_a_change_of_pages_and_tests_but_not_of_its_form(check, tmp_path):
    """A typo in the changelog must not cost two hours."""
    (tmp_path / "fixed").touch()
    assert check({**COMMANDS, "edit": ["touch", "shared/README.md", "test_code.py"]})[0] == 0

    assert check({**COMMANDS, "third": [*COMMANDS["third"], "longer"]}) == (0, ["third"])


def test_an_interrupted_run_goes_on_with_its_drill(check, tmp_path, monkeypatch):
    """Ctrl-C arrives during the second drill."""
    (tmp_path / "fixed").touch()
    run = subprocess.run

    def interrupt(command, **options):
        if command == COMMANDS["second"]:
            raise KeyboardInterrupt
        return run(command, **options)

    with monkeypatch.context() as patched:
        patched.setattr(subprocess, "run", interrupt)
        assert check() == (130, ["first"])

    assert check() == (0, ["second", "third"])


def test_each_drill_and_variable_exists():
    """Make would ignore a misspelt variable, and run the full form for hours."""
    rules = (ROOT / "tools/make/drills.mk").read_text()

    for name, *variables in checklist.DRILLS.values():
        assert f"\ndrill-{name.removeprefix('NAME=')}:" in rules
        assert [each for each in variables if f"$({each.partition('=')[0]})" not in rules] == []
