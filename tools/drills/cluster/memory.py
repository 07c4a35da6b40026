"""A job with `process=True` needs more memory than its pod has, beside healthy jobs of the same function."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

from tools.drills.cluster.kubernetes import Namespace, Unexpected
from tools.drills.cluster.vendor import await_calls, read_callers

QUEUE = "jobs"
LIMIT_MIB = 512  # the chart's default
KILLS_MAX = 3  # the fourth claim has a memory limit
BLOCKED_S = 900  # after each kill, both Loom and Kubernetes wait longer than after the last
JOBS_WORKER = (
    "workers.jobs.target=workflows",
    f"workers.jobs.queue={QUEUE}",
    "workers.jobs.replicas=1",
    "workers.jobs.processes=3",
    "workers.jobs.command={python,oom_group.py}",
)


def exceed_slowly(namespace: Namespace, say: Callable[[str], None]) -> None:
    """Let a job grow until Loom kills its process. The container and the other jobs must go on."""
    healthy = _start_jobs(namespace, "leak")
    _check_failed(namespace, "leak")
    _finish(namespace, "leak", healthy, runs=1)
    if (status := _read_container(namespace))["restartCount"]:
        raise Unexpected(f"a job that grew slowly has killed its container: {status}")
    say(f"a job outgrew {LIMIT_MIB} MiB and failed with an error that names them; {len(healthy)} beside it ran once")


def exceed_at_once(namespace: Namespace, say: Callable[[str], None]) -> None:
    """Let a job reach the limit before Loom looks. The container dies, and all its jobs must begin again."""
    healthy = _start_jobs(namespace, "burst")
    _check_failed(namespace, "burst")
    status = _read_container(namespace)
    if status["lastState"].get("terminated", {}).get("reason") != "OOMKilled":
        raise Unexpected(f"the cluster didn't kill the container at its memory limit: {status}")
    _finish(namespace, "burst", healthy, runs=2)
    say(f"a job got its container OOMKilled, and then failed; {len(healthy)} beside it began again and completed")


def exceed_every_time(namespace: Namespace, say: Callable[[str], None]) -> None:
    """Let a job outrun the watch in each claim. It must block after three containers, and continue once mended."""
    restarts = _read_container(namespace)["restartCount"]
    namespace.loom("start", "convert", "bomb", "--id", "bomb", "--queue", QUEUE)
    namespace.await_status(["bomb"], "blocked", "failed", "completed", timeout_s=BLOCKED_S)
    why = namespace.explain("why", "bomb")
    if "MemoryError" not in why or "workflows.py" not in why:
        raise Unexpected(f"the job bomb isn't blocked by a MemoryError that names its line: {why}")
    if "bomb" not in (needs := namespace.explain("needs")):
        raise Unexpected(f"`loom needs` doesn't list the job bomb: {needs}")

    (worker,) = namespace.pods_of("worker-jobs")
    namespace.kubectl("exec", worker, "--", "touch", "/tmp/mended")
    namespace.loom("resume", "bomb")
    namespace.loom("result", "bomb", "--timeout", "3m")
    found = {
        "killed": _read_container(namespace)["restartCount"] - restarts,
        "stored": read_callers(namespace, "store").count("bomb"),
    }
    expected = {"killed": KILLS_MAX, "stored": 1}
    if found != expected:
        raise Unexpected(f"the job bomb has {found} instead of {expected}")
    say(f"a job outran the watch, killed {KILLS_MAX} containers and blocked; it completed after a resume")


def _start_jobs(namespace: Namespace, culprit: str) -> list[str]:
    """Start the culprit once healthy jobs run in the pod, and return their ids."""
    healthy = [f"beside-{culprit}-{number}" for number in range(2)]
    for job in healthy:
        namespace.loom("start", "convert", f"after-{culprit}", "--id", job, "--queue", QUEUE)
    await_calls(namespace, "begin", healthy)
    namespace.loom("start", "convert", culprit, "--id", culprit, "--queue", QUEUE)
    return healthy


def _check_failed(namespace: Namespace, culprit: str) -> None:
    namespace.await_status([culprit], "failed", "completed", "blocked")
    why = namespace.explain("why", culprit)
    if f"of the container's {LIMIT_MIB} MiB of memory" not in why:
        raise Unexpected(f"the job {culprit} didn't fail with an error that names the memory limit: {why}")
    if "ChildProcessError" not in (needs := namespace.explain("needs")):
        raise Unexpected(f"`loom needs` doesn't list the failure of the job {culprit}: {needs}")


def _finish(namespace: Namespace, culprit: str, healthy: list[str], *, runs: int) -> None:
    """Let the healthy jobs end. Each must have begun `runs` times, without using up an attempt."""
    (worker,) = namespace.pods_of("worker-jobs")
    namespace.kubectl("exec", worker, "--", "touch", f"/tmp/after-{culprit}")
    for job in healthy:
        found = {
            "attempt": json.loads(namespace.loom("result", job, "--timeout", "3m")),
            "begun": read_callers(namespace, "begin").count(job),
            "stored": read_callers(namespace, "store").count(job),
        }
        expected = {"attempt": 1, "begun": runs, "stored": 1}
        if found != expected:
            raise Unexpected(f"the healthy job {job} has {found} instead of {expected}")


def _read_container(namespace: Namespace) -> Any:
    (worker,) = namespace.pods_of("worker-jobs")
    return json.loads(namespace.kubectl("get", worker, "-o", "jsonpath={.status.containerStatuses[0]}"))
