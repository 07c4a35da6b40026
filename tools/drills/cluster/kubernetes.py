"""One namespace of a Kubernetes cluster, by `kubectl` and Helm."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import time
from base64 import b64decode
from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.fixtures.cli.processes import environ
from tests.fixtures.go_programs import binary

SCRIPT_S = "1800"
STATUS_S = 240
ENFORCED = {"pod-security.kubernetes.io/enforce": "restricted"}


class Unexpected(Exception):
    """A step's result is wrong. The message says what was found."""


@dataclass(frozen=True, slots=True)
class Namespace:
    """One namespace of the cluster that `kubeconfig` names."""

    kubeconfig: str
    name: str

    def helm(self, *words: str) -> str:
        """Run Helm. Raises Unexpected if it fails."""
        return self._run(["helm", "-n", self.name, *words])

    def kubectl(self, *words: str, given: Any = None) -> str:
        """Run kubectl; `given` is an object for its standard input. Raises Unexpected if it fails."""
        return self._run(["kubectl", "-n", self.name, *words], None if given is None else json.dumps(given))

    def loom(self, *words: str) -> str:
        """Run `loom` in the pod `client`. Raises Unexpected if it fails."""
        return self.kubectl("exec", "client", "--", "loom", *words)

    def explain(self, *words: str) -> str:
        """Return the output of a `loom` command whose exit code reports a finding, such as `why`."""
        return self.kubectl("exec", "client", "--", "sh", "-c", 'loom "$@" 2>&1 || true', "sh", *words)

    def await_status(self, executions: Collection[str], *statuses: str, timeout_s: float = STATUS_S) -> None:
        """Wait until each execution has one of the statuses. Raises Unexpected if that takes too long."""
        deadline = time.monotonic() + timeout_s
        options = [f"--status={status}" for status in statuses]
        while missing := sorted(set(executions) - set(self.loom("list", "--limit=200", *options).split())):
            if time.monotonic() > deadline:
                raise Unexpected(f"{missing} aren't {' or '.join(statuses)}: {self.explain('why', missing[0])}")
            time.sleep(2)

    def shell(self, script: str, folder: Path) -> str:
        """Run a script in a folder and return its output. Raises Unexpected if one of its commands fails."""
        return self._run(["timeout", SCRIPT_S, "bash", "-euxo", "pipefail", "-c", script], folder=folder)

    def _run(self, words: Sequence[str], given: str | None = None, folder: Path | None = None) -> str:
        done = subprocess.run(words, input=given, cwd=folder, capture_output=True, text=True, env=self._environ)
        if done.returncode:
            raise Unexpected(f"{' '.join(words)[:200]} failed: {done.stdout[-2000:]}{done.stderr[-2000:]}")
        return done.stdout

    @property
    def _environ(self) -> dict[str, str]:
        """Lead all programs to the cluster, and find `helm` and `loom`."""
        path = os.pathsep.join(map(str, (binary("helm").parent, Path(sys.executable).parent, os.environ["PATH"])))
        return environ(KUBECONFIG=self.kubeconfig, PATH=path)

    def read_secret(self, name: str, key: str) -> str:
        """Return one value of a Secret."""
        return b64decode(self.kubectl("get", "secret", name, "-o", f"jsonpath={{.data.{key}}}")).decode()

    def list_kinds(self) -> list[str]:
        """List the kinds of objects that a namespace of this cluster can contain."""
        return self.kubectl("api-resources", "--namespaced", "--verbs=list", "-o", "name").split()

    def pods_of(self, role: str) -> list[str]:
        """List the pods of a role of Loom."""
        return self.kubectl("get", "pods", "-l", f"app.kubernetes.io/component={role}", "-o", "name").split()

    @contextmanager
    def forwarded(self, service: str, port: int) -> Iterator[int]:
        """Forward a free port of this machine to one pod of a Service, as long as that lives."""
        words = ["kubectl", "port-forward", "-n", self.name, f"service/{service}", f":{port}"]
        process = subprocess.Popen(words, stdout=subprocess.PIPE, text=True, env=self._environ)
        try:
            assert process.stdout is not None
            line = process.stdout.readline()
            found = re.search(r"127\.0\.0\.1:(\d+)", line)
            if found is None:
                raise Unexpected(f"no port is forwarded to {service}: {line}")
            yield int(found[1])
        finally:
            process.terminate()
            process.wait()


@contextmanager
def temporary_namespace(kubeconfig: str, name: str) -> Iterator[Namespace]:
    """Make a namespace that admits only pods of the restricted profile, and delete it with everything in it."""
    namespace = Namespace(kubeconfig, name)
    made = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": ENFORCED}}
    namespace.kubectl("create", "-f", "-", given=made)
    try:
        yield namespace
    finally:
        namespace.kubectl("delete", "namespace", name, "--timeout=120s")
