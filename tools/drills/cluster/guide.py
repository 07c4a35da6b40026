"""The commands that docs/operate/kubernetes.md gives, run exactly as documented: from installation to restore."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path

from tests.fixtures.kubernetes_schemas import operator_definitions
from tools.drills.cluster.images import values_of
from tools.drills.cluster.kubernetes import Namespace, Unexpected
from tools.generate.chart_docs import CHARTS

GUIDE = CHARTS.parent / "docs" / "operate" / "kubernetes.md"
STAYING = ("kubectl port-forward", "loom run")  # these run in the foreground, and are ready once they print something


def follow_guide(namespace: Namespace, images: Mapping[str, str], folder: Path) -> int:
    """Run all blocks of commands in `folder`, and return their number."""
    blocks = read_blocks()
    script = "\n".join(["trap 'kill $(jobs -p) || true' EXIT", *_lines_of(blocks)])
    for written, meant in {
        "create namespace loom": f"get namespace {namespace.name}",
        "-n loom": f"-n {namespace.name}",
        "dev=true": values_of(images),
    }.items():
        script = script.replace(written, meant)
    (folder / "charts").symlink_to(CHARTS)
    with _monitoring_known(namespace):
        output = namespace.shell(script, folder)
    if "\nada " not in output.rpartition("EXECUTION ")[2]:
        raise Unexpected(f"the execution that the guide starts isn't there after the restore: {output[-2000:]}")
    return len(blocks)


def read_blocks() -> list[str]:
    """Return the blocks of commands in the order in which a reader types them."""
    return re.findall(r"```shell\n(.*?)\n```", GUIDE.read_text("utf-8"), re.DOTALL)


def _lines_of(blocks: Sequence[str]) -> Iterator[str]:
    for number, block in enumerate(blocks):
        if block.splitlines()[-1].startswith(STAYING):
            block += f" > {number}.log 2>&1 &\nuntil [ -s {number}.log ]; do sleep 0.1; done"
        yield block


@contextmanager
def _monitoring_known(namespace: Namespace) -> Iterator[None]:
    """Define the Prometheus operator's kinds in a cluster that doesn't run it, and remove them afterwards."""
    if namespace.kubectl("api-resources", "--api-group=monitoring.coreos.com", "-o", "name"):
        yield
        return
    files = [word for file in operator_definitions() for word in ("-f", str(file))]
    namespace.kubectl("create", *files)
    try:
        yield
    finally:
        namespace.kubectl("delete", *files)
