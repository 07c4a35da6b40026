"""Loom on a real cluster, from `helm install` to `helm uninstall`.

LOOM_CLUSTER_KUBECONFIG is the file that leads to the cluster, LOOM_CLUSTER_LOAD the command that loads an image archive
into it, such as `kind load image-archive`. The guide's commands take the ports 4318, 7300, 15432 and 16686 here.
Exit 1 if something is wrong, 2 if a variable is missing.
"""

from __future__ import annotations

import argparse
import os
import secrets
import sys
import tempfile
import time
from collections.abc import Iterable, Mapping
from pathlib import Path

from tests.fixtures.go_programs import NoProgram
from tools.drills.cluster.course import QUEUE, Course
from tools.drills.cluster.guide import follow_guide
from tools.drills.cluster.images import load_images
from tools.drills.cluster.kubernetes import Namespace, Unexpected, temporary_namespace
from tools.drills.cluster.memory import exceed_at_once, exceed_every_time, exceed_slowly
from tools.drills.cluster.pauses import paused_shipping
from tools.drills.cluster.shards import Split
from tools.drills.cluster.tls import Switch
from tools.drills.cluster.vendor import start_vendor
from tools.images import NoImage

VARIABLES = ("LOOM_CLUSTER_KUBECONFIG", "LOOM_CLUSTER_LOAD")
_BEGAN = time.monotonic()


def say(text: str) -> None:
    """Print it with the time since the beginning."""
    print(f"{time.monotonic() - _BEGAN:6.1f} s  {text}", flush=True)


def run_life(namespace: Namespace, images: Mapping[str, str], folder: Path) -> None:
    """Install, use, upgrade and remove Loom."""
    course = Course(namespace, images, say)
    course.install()
    course.test()
    course.run_from_outside(folder)
    course.run_inside()
    course.drain_a_worker()
    start_vendor(namespace, images["loom"])
    exceed_slowly(namespace, say)
    exceed_at_once(namespace, say)
    exceed_every_time(namespace, say)
    course.search_for_secrets()
    with paused_shipping(namespace, QUEUE, say):
        course.upgrade_under_load()
    course.fail_a_migration()
    course.search_for_secrets()
    course.delete_pods()
    course.roll_back()
    course.uninstall()


def run_guide(namespace: Namespace, images: Mapping[str, str], folder: Path) -> None:
    """Follow docs/operate/kubernetes.md."""
    count = follow_guide(namespace, images, folder)
    say(f"ran all {count} blocks of commands of the guide, from an installation to a restore")


def run_split(namespace: Namespace, images: Mapping[str, str], folder: Path) -> None:
    """Move a namespace to a second shard."""
    Split(namespace, images, say).run()


def run_tls(namespace: Namespace, images: Mapping[str, str], folder: Path) -> None:
    """Switch an installation to TLS, and renew its certificate."""
    Switch(namespace, images, folder, say).run()


PARTS = {"life": run_life, "guide": run_guide, "split": run_split, "tls": run_tls}


def main(parts: Iterable[str]) -> int:
    """Run these parts, each in a namespace of its own."""
    kubeconfig, load = (os.environ.get(name, "") for name in VARIABLES)
    if not kubeconfig or not load:
        print(f"set {' and '.join(VARIABLES)}: {__doc__.partition('.')[2].strip()}", file=sys.stderr)
        return 2
    try:
        images = load_images(load)
        say(f"loaded {len(images)} images")
        name = f"loom-e2e-{secrets.token_hex(3)}"
        for part in parts:
            with (
                temporary_namespace(kubeconfig, f"{name}-{part}") as namespace,
                tempfile.TemporaryDirectory() as folder,
            ):
                PARTS[part](namespace, images, Path(folder))
    except (Unexpected, NoImage, NoProgram) as wrong:
        say(f"FAILED: {wrong}")
        return 1
    say("everything holds")
    return 0


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Run Loom on a real cluster.")
    parser.add_argument("--only", choices=PARTS, action="append", help="part to run (default: all)")
    sys.exit(main(parser.parse_args().only or PARTS))
