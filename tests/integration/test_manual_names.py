"""The manual's code only uses names that its own imports provide. Other tests have imported much more."""

import re
import subprocess
import sys

from tests.fixtures.documents import list_blocks, list_pages
from tests.fixtures.paths import ROOT

EACH_IN_A_FORK = """
import os, sys, loom

for names in sys.argv[1:]:
    if os.fork() == 0:
        eval(names)
        os._exit(0)
    os.wait()
"""


def test_import_of_loom_is_enough_for_the_names_in_the_manual():
    """Each module is tried without those that another one imports."""
    pages = [ROOT / "README.md", *list_pages()]
    blocks = [block for page in pages for block in list_blocks(page)]
    code = re.sub(r"""(?m)^\s*(from|import) .*|".*"|#.*""", "", "".join(blocks))
    by_module = {}
    for name in set(re.findall(r"\bloom(?:\.\w+)+", code)):
        by_module.setdefault(name.rpartition(".")[0], []).append(name)

    words = [sys.executable, "-c", EACH_IN_A_FORK, *map(",".join, by_module.values())]
    done = subprocess.run(words, capture_output=True, text=True, check=True)

    assert "loom.receipts" in by_module
    assert done.stderr == ""
