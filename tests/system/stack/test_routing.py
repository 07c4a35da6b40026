"""Commands reach the retention and the workers of two shards, whose services are processes."""

import json
import sys

import httpx
import pytest

from tests.fixtures import forking
from tests.fixtures.cli.processes import environ, loom
from tests.fixtures.cli.projects import flow
from tests.fixtures.shard_stacks import join_shards, running_shard, url_of


@pytest.fixture(scope="module")
def stacks():
    """The namespace `b` is on the shard `b`."""
    roles = ("event-store", "retention")
    with running_shard("main", roles, {}) as main, running_shard("b", roles, {}) as b:
        join_shards(stacks := {"main": main, "b": b})
        yield stacks


def test_a_policy_goes_to_its_shard_and_the_default_to_all(stacks):
    """The list has those of both."""
    with httpx.Client(base_url=url_of(stacks["main"]), trust_env=False, timeout=30) as http:
        for path in ("policies/main", "policies/b", "default-policy"):
            http.put(f"/v1/{path}", json={"keep": {"failed": "2d"}}).raise_for_status()

        assert http.get("/v1/policies").json()["namespaces"].keys() == {"main", "b"}
        for name, stack in stacks.items():
            own = http.get(f"{stack['retention-1'].url}/v1/policies").json()
            assert (list(own["namespaces"]), list(own["own_default"])) == ([name], ["failed"])


def test_one_worker_serves_both_shards_and_outlasts_one_that_freezes(stacks, tmp_path):
    """A frozen shard accepts connections and never responds."""

    def run(*words):
        return loom(*words, cwd=tmp_path, LOOM_URL=url_of(stacks["main"]))

    (tmp_path / "hello.py").write_text(flow("hello", returns="7"))
    words = [sys.executable, "-m", "loom_cli", "run", "hello.py", "-n", "b,main", "--url", url_of(stacks["main"])]
    stacks["b"]["event-store-1"].freeze()
    with forking.Popen(words, cwd=tmp_path, env=environ()) as worker:
        try:
            assert json.loads(run("start", "hello", "-n", "main", "--wait").stdout) == 7
            listed = run("queues", "--partial")
            assert (listed.returncode, "don't respond: b." in listed.stderr) == (0, True)
            stacks["b"]["event-store-1"].thaw()
            assert json.loads(run("start", "hello", "-n", "b", "--wait").stdout) == 7
        finally:
            stacks["b"]["event-store-1"].thaw()
            worker.kill()
