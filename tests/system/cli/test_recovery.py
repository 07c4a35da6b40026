"""docs/recovery.md, typed against `loom dev`."""

import re
import shlex
import sys
from pathlib import Path

from tests.fixtures.cli.processes import loom, loom_dev

PAGE = (Path(__file__).parents[3] / "docs" / "recovery.md").read_text()


def list_commands():
    """Yield the words of each command, and a pattern for the lines below it. `…` stands for any text in a line."""
    for block in re.findall(r"```console\n(.*?)```", PAGE, re.DOTALL):
        for part in block.split("$ ")[1:]:
            command, _, shown = part.partition("\n")
            yield shlex.split(command), ".*".join(map(re.escape, shown.split("…")))


def test_every_command_of_the_page_prints_what_it_shows(tmp_path):
    """I67. The plan is applied twice, as after an interruption, and reruns nothing twice."""
    (tmp_path / "shop.py").write_text(re.findall(r"```python\n(.*?)```", PAGE, re.DOTALL)[-1])
    with loom_dev(tmp_path, "shop.py", "--port", "0") as (_, started):
        for (program, *words), shown in list_commands():
            if program == "loom":
                done = loom(*words, cwd=tmp_path, LOOM_URL=started["url"])
                assert re.search(shown, done.stdout.replace(f"{sys.executable} -m ", "")), (
                    words,
                    done.stdout,
                    done.stderr,
                )
                is_blocked = words == ["result", "may"] and not shown
                assert done.returncode == 5 * is_blocked or words[0] in ("start", "why"), (words, done.stderr)
            else:
                {"touch": Path.touch, "rm": Path.unlink}[program](tmp_path / words[0])

        again = loom("rerun", "--apply", "fix.json", cwd=tmp_path, LOOM_URL=started["url"])
        old = loom("list", "--prefix", "order-19~", cwd=tmp_path, LOOM_URL=started["url"])
        audit = loom("audit", cwd=tmp_path, LOOM_URL=started["url"])

    assert (again.returncode, old.stdout.count("failed, rerun"), audit.returncode) == (0, 1, 0)
