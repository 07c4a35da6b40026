"""docs/workflows/one-at-a-time.md: its blocks run in their order, against `loom dev`."""

import re
import sys
from pathlib import Path

from tests.fixtures import forking
from tests.fixtures.cli.processes import PATIENCE_S, environ, loom_dev
from tests.fixtures.documents import RUN, URL
from tests.fixtures.paths import ROOT

DOCUMENT = (ROOT / "docs" / "workflows" / "one-at-a-time.md").read_text("utf-8")


def read_blocks(language):
    """Return the blocks up to those for commands and REST."""
    last = DOCUMENT.index("\n```\n", DOCUMENT.index("## Commands, REST and the outbox")) + 4
    return re.findall(rf"^```{language}\n(.*?)^```", DOCUMENT[:last], re.MULTILINE | re.DOTALL)


def test_the_blocks_run(tmp_path: Path) -> None:
    """The first one has the workflows. The other Python blocks are one program."""
    workflows, *blocks = read_blocks("python")
    (tmp_path / "search.py").write_text(workflows)
    with loom_dev(tmp_path, "search.py", "--port", "0", XDG_STATE_HOME=str(tmp_path)) as (_, announced):
        url = announced["url"]
        env = environ(PYTHONPATH=str(tmp_path), LOOM_URL=url, no_proxy="*")
        env["PATH"] = f"{Path(sys.executable).parent}:{env['PATH']}"

        def run(command, text):
            given = {"input": text.replace(URL, url), "cwd": tmp_path, "env": env, "timeout": PATIENCE_S}
            done = forking.run(command, capture_output=True, text=True, **given)
            assert done.returncode == 0, done.stderr
            return done.stdout

        printed = run([sys.executable, "-c", RUN], "\0".join(blocks))
        shown = run(["bash", "-e"], "".join(read_blocks("shell")))

    assert printed.splitlines()[:5] == ["True 1", "True 2", "2", "4", "3"]
    assert shown.startswith("1\n")
    assert '{"id":"reindex-5","status":"completed","result":2}' in shown
    assert '{"id":"reindex-9","status":"completed","result":1}{"id":"pages-9","message_id":' in shown.replace("\n", "")
