"""The rate, latency and size of jobs, in Loom and in the queues that it replaces.

    make bench NAME=jobs ARGS="--only postgres celery --rounds 1"

The turns, the marks and the closed network are those of `tools.bench.peers`. A quiet run of all systems writes its own
section of docs/choose/benchmarks.md. If a system fails, the run ends and writes nothing.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from tests.fixtures.conda import NoPackage
from tools.bench.document import BENCHMARKS, wait_until_quiet
from tools.bench.jobs.rounds import run_round
from tools.bench.jobs.section import JobResults, describe_run, format_section, list_readme_rows
from tools.bench.jobs.systems import SYSTEMS
from tools.bench.peers.environment import install_peers, install_redis
from tools.bench.peers.network import NoNamespace, leave_network
from tools.bench.readme_table import write_rows
from tools.generate.sections import write_sections

QUIET_WAIT_S = 9


def main(options: argparse.Namespace) -> None:
    """Start the systems, measure them and print the section."""
    install_peers()
    if "celery" in options.only:
        install_redis()
    leave_network()
    deadline = time.monotonic() + options.minutes * 60
    writes = set(options.only) == set(SYSTEMS) and wait_until_quiet(QUIET_WAIT_S)
    with ExitStack() as opened:
        folder = Path(opened.enter_context(tempfile.TemporaryDirectory(prefix="loom-jobs-")))
        results = JobResults(facts=describe_run(folder, options.seconds))
        systems = {}
        for name in options.only:
            (folder / name).mkdir()
            systems[name] = opened.enter_context(SYSTEMS[name](folder / name))
        for number in range(1, options.rounds + 1):
            print(f"round {number}", file=sys.stderr)
            began = time.monotonic()
            run_round(systems, options.seconds, folder, results)
            results.facts["rounds"] = str(number)
            ended = time.monotonic()
            if ended + (ended - began) > deadline:
                break
    print(section := format_section(results))
    # Another program may have started during the run.
    if writes and wait_until_quiet(QUIET_WAIT_S):
        write_sections({"jobs": section}, BENCHMARKS)
        write_rows("Jobs", list_readme_rows(results))
        print("wrote the section to docs/choose/benchmarks.md, and its rows to README.md", file=sys.stderr)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Measure Loom's jobs beside Celery, Procrastinate, DBOS and PgQueuer.")
    parser.add_argument("--only", nargs="+", choices=SYSTEMS, default=[*SYSTEMS], help="systems (default: all)")
    parser.add_argument("--rounds", type=int, default=3, help="rounds (default: 3)")
    parser.add_argument("--seconds", type=float, default=2, help="seconds of a measurement (default: 2)")
    parser.add_argument(
        "--minutes", type=float, default=30, help="skip further rounds that would end later (default: 30)"
    )
    try:
        main(parser.parse_args())
    except (NoNamespace, NoPackage) as error:
        sys.exit(str(error))
