"""An installation switches to TLS as docs/operate/tls.md says, and gets a new certificate, while executions wait."""

from __future__ import annotations

import json
import ssl
import subprocess
import sys
import time
from collections.abc import Callable, Mapping
from pathlib import Path

from tests.fixtures.certificates import issue_certificate, make_authority
from tests.fixtures.cli.processes import environ
from tests.fixtures.variables import SETTINGS
from tools.drills.cluster.images import values_of
from tools.drills.cluster.kubernetes import Namespace, Unexpected
from tools.drills.cluster.pods import KEYS
from tools.generate.chart_docs import CHARTS

SECRET = "loom-services-tls"
HOSTS = ",".join(f"DNS:{name}" for name in (*(f"loom-{role}" for role in SETTINGS), "localhost"))
RENEWAL_S = 240  # the kubelet only updates a mounted Secret about once a minute
WAIT = ("--wait", "--timeout", "8m")


class Switch:
    """The steps of the switch. Each raises Unexpected at the first thing that is wrong."""

    def __init__(
        self, namespace: Namespace, images: Mapping[str, str], folder: Path, say: Callable[[str], None]
    ) -> None:
        self._in = namespace
        self._images = images
        self._authority = make_authority(folder, "ca")
        self._say = say

    def run(self) -> None:
        """Run all steps in an empty namespace of the cluster."""
        self._in.helm("install", "dev", str(CHARTS / "loom-dev"), "--set", values_of(self._images), *WAIT)
        self._in.helm("install", "loom", *self._chart(), *WAIT)
        for id in ("switched", "renewed"):
            self._call("http", "start", "relay", "--id", id)
        self._say("installed loom without TLS, with two open executions")

        self._switch_over()
        self._finish("switched")
        self._test()
        self._renew()
        self._finish("renewed")

    def _switch_over(self) -> None:
        self._write_secret("first")
        before = self._list_pods()
        self._in.helm("upgrade", "loom", *self._chart(f"tls.existingSecret={SECRET}"), *WAIT)
        self._in.kubectl("wait", "--for=delete", *before, "--timeout=3m")
        self._say(f"one value switched {len(before)} pods to TLS")

    def _finish(self, id: str) -> None:
        """Use each hop: the worker and the timers call the event store, which asks retention for the policies."""
        self._call("https", "send", id, "word", json.dumps(id))
        if (result := json.loads(self._call("https", "result", id, "--timeout", "3m"))) != id:
            raise Unexpected(f"the execution {id} returned {result!r}")
        self._call("https", "policy")
        self._say(f"the execution {id} ended over TLS")

    def _test(self) -> None:
        output = self._in.helm("test", "loom", "--logs", "--timeout", "5m")
        if "Hello, world!" not in output or "https://loom-event-store" not in output:
            raise Unexpected(f"helm test ran no workflow over TLS: {output}")
        self._say("helm test passed over TLS")

    def _renew(self) -> None:
        """Replace the Secret, as cert-manager does."""
        before = self._read_containers()
        renewed = self._write_secret("second")
        deadline = time.monotonic() + RENEWAL_S
        for role in SETTINGS:
            while self._read_certificate(role) != renewed.read_text():
                if time.monotonic() > deadline:
                    raise Unexpected(f"{role} still serves the old certificate")
                time.sleep(2)
        if self._read_containers() != before:
            raise Unexpected("a container restarted for the new certificate")
        self._say("all services serve a renewed certificate, and none has restarted")

    def _write_secret(self, name: str) -> Path:
        """Return the file of the new certificate."""
        certificate, key = issue_certificate(self._authority, name, HOSTS)
        files = {"tls.crt": certificate, "tls.key": key, "ca.crt": self._authority}
        data = {entry: file.read_text() for entry, file in files.items()}
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": SECRET}, "stringData": data}
        self._in.kubectl("apply", "-f", "-", given=secret)
        return certificate

    def _read_certificate(self, role: str) -> str:
        port = int(self._in.kubectl("get", "service", f"loom-{role}", "-o", "jsonpath={.spec.ports[0].port}"))
        with self._in.forwarded(f"loom-{role}", port) as forwarded:
            return ssl.get_server_certificate(("127.0.0.1", forwarded), timeout=30)

    def _call(self, scheme: str, *words: str) -> str:
        """Run `loom` on this machine, with the settings that the chart's notes give."""
        with self._in.forwarded("loom-event-store", 7300) as port:
            variables = environ(
                LOOM_URL=f"{scheme}://localhost:{port}",
                LOOM_API_KEY=self._in.read_secret(KEYS, "key"),
                LOOM_TLS_CA_FILE=str(self._authority),
            )
            command = [sys.executable, "-m", "loom_cli", *words]
            done = subprocess.run(command, env=variables, capture_output=True, text=True, check=False)
        if done.returncode:
            raise Unexpected(f"loom {' '.join(words)} ended with {done.returncode}: {done.stdout}{done.stderr}")
        return done.stdout

    def _list_pods(self) -> list[str]:
        return [name for role in (*SETTINGS, "worker-relay") for name in self._in.pods_of(role)]

    def _read_containers(self) -> str:
        return self._in.kubectl("get", *self._list_pods(), "-o", "jsonpath={..containerID}")

    def _chart(self, *values: str) -> list[str]:
        chart = CHARTS / "loom"
        worker = (f"workers.relay.image={self._images['worker']}", "workers.relay.target=workflows")
        given = ",".join(["defaults.replicas=1", *worker, *values])
        return [str(chart), "--values", str(chart / "ci" / "dev.yaml"), "--set", given]
