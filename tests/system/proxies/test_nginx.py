"""Clients and workers behind a real nginx."""

import asyncio
import json

import httpx
import pytest

import loom
from loom.client.event_store import HttpEventStore
from loom.errors import StoreUnavailable, TooLarge
from loom.kernel.model.open_waits import REF
from loom_cli.commands.doctor.checks import proxy
from tests.fixtures.cli import processes
from tests.fixtures.nginx import PLAIN, PREFIXED, read_documented, running_nginx
from tests.fixtures.served_store import echo, repeat, run_worker, serve_store, wait_in_every_way, write_key
from tests.fixtures.waiting import until

AS_ENVOY_GATEWAY = f"if ($request_uri ~* %2F) {{ return 307 $uri; }} {PLAIN}"


@pytest.fixture
async def url():
    """Serve an event store."""
    async with serve_store() as server:
        yield server.url


@loom.workflow
async def large_result(ctx: loom.Context) -> str:
    """Return more than nginx accepts."""
    return "x" * 1_500_000


@loom.workflow
async def large_step(ctx: loom.Context) -> str:
    """Let a step return as much."""
    return await repeat(1_500_000)


@loom.workflow
async def many_steps(ctx: loom.Context) -> str:
    """Let steps return as much together, so that their results are in one append."""
    parts = await asyncio.gather(*(repeat(250_000) for _ in range(6)))
    return await repeat(sum(map(len, parts)))


async def test_waits_outlast_a_timeout_of_fifteen_seconds(url, caplog):
    """That is Envoy's default. No request runs into it, so the worker has nothing to report."""
    with running_nginx(url, f"proxy_read_timeout 15s; {PLAIN}") as front:
        await wait_in_every_way(front, quiet_s=16.5)

    assert [record.getMessage() for record in caplog.records if record.levelname != "INFO"] == []


async def test_a_shorter_timeout_is_named(url):
    """The message has the proxy and its setting."""
    with running_nginx(url, f"proxy_read_timeout 200ms; {PLAIN}") as front:
        async with loom.Client(front) as client:
            execution = await client.start(echo)
            with pytest.raises(StoreUnavailable, match=r"a proxy \(nginx.*504.*15 s or longer.*proxy_read_timeout"):
                await execution.result()


@pytest.mark.parametrize("workflow", [large_result, large_step, many_steps], ids=lambda workflow: workflow.name)
async def test_results_over_the_body_limit_block_with_the_fix_and_finish_after_it(url, workflow):
    """Nothing is lost meanwhile."""
    async with loom.Client(url) as client, asyncio.timeout(30):
        execution = await client.start(workflow)
        with running_nginx(url) as front:
            async with run_worker(front, [workflow]):
                while (await client.get(execution.id)).display_status in ("pending", "runnable", "running"):  # noqa: ASYNC110
                    await asyncio.sleep(0.02)
        reason = (await client.why(execution.id)).sentence
        with running_nginx(url, read_documented()[0]) as front:
            async with run_worker(front, [workflow]):
                if workflow is large_step:
                    await client.resume(execution.id, repeat=["0/repeat/0"])  # it has run, and its result is lost
                else:
                    await client.resume(execution.id)
                result = await execution.result()

    assert "a proxy (nginx" in reason
    assert "client_max_body_size 16m" in reason
    assert len(result) == 1_500_000


@pytest.mark.parametrize("size", [1_500_000, 16_000_000])
async def test_an_input_over_the_body_limit_raises_with_the_fix(url, size):
    """The response comes while the client is still sending."""
    with running_nginx(url) as front:
        async with loom.Client(front) as client:
            with pytest.raises(TooLarge, match=r"a proxy \(nginx.*client_max_body_size 16m"):
                await client.start("any", "x" * size)


@pytest.mark.parametrize(
    ("settings", "advice"),
    [
        ("return 308 https://loom.example;", "follows no redirects"),
        ("return 302 https://me:hush@id.example/in?code=hush;", "redirect to https://id.example/in, and.*login"),
        ("return 401;", "header Authorization"),
        (f"{PREFIXED} location / {{ return 404; }}", "path prefix"),
        ("return 502;", "can't reach Loom"),
    ],
)
async def test_other_responses_of_the_proxy_are_explained(url, settings, advice):
    """None of them says anything about the execution."""
    with running_nginx(url, settings) as front:
        async with HttpEventStore(front, attempts=1) as store:
            with pytest.raises(StoreUnavailable, match=rf"a proxy \(nginx.*{advice}"):
                await loom.Client(store).get("a")


@pytest.mark.parametrize("has_keys", [True, False])
async def test_a_proxy_on_the_same_machine_may_pass_the_host_on_if_there_are_keys(tmp_path, has_keys):
    """Without keys, a page of another site could use the service in this way."""
    headers = {"Host": "loom.example", "Authorization": f"Bearer {write_key(tmp_path / 'keys')}"}
    async with serve_store(keys=tmp_path / "keys" if has_keys else None) as server:
        with running_nginx(server.url, f"proxy_set_header Host $host; {PLAIN}") as front:
            async with httpx.AsyncClient(trust_env=False) as http:
                response = await http.get(f"{front}/v1/namespaces", headers=headers)

    assert response.status_code == (200 if has_keys else 403)
    assert has_keys or "set LOOM_ACCESS_KEYS to serve it through a proxy" in response.text


@pytest.mark.parametrize(
    ("settings", "prefix", "faults"),
    [
        (read_documented()[0], "", []),
        (read_documented()[1], "/loom", []),
        (PLAIN, "", ["proxy: bodies"]),
        (
            f"client_max_body_size 16m; proxy_read_timeout 3s; {PREFIXED}",
            "/loom",
            ["proxy: timeout", "proxy: paths"],
        ),
    ],
    ids=["documented", "documented prefix", "defaults", "short and decoding"],
)
async def test_doctor_finds_the_limits_of_a_proxy(tmp_path, monkeypatch, settings, prefix, faults):
    """The settings in the manual pass. Without a proxy there is nothing to check."""
    # The short timeout must still leave a busy machine the time to read 16 MiB.
    monkeypatch.setattr(proxy, "OPEN_S", 4 if "proxy: timeout" in faults else 1)
    monkeypatch.setenv("LOOM_API_KEY", write_key(tmp_path / "keys", "read"))
    async with serve_store(keys=tmp_path / "keys") as server:
        with running_nginx(server.url, settings) as front:
            findings = await proxy.check_proxy(front + prefix)
        assert await proxy.check_proxy(server.url) == []

    assert len(findings) == 3
    assert [finding.check for finding in findings if finding.verdict != "ok"] == faults


async def test_the_command_doctor_checks_the_proxy_and_the_keys(url, tmp_path):
    """Each finding has its fix."""
    with running_nginx(url, f"proxy_read_timeout 2s; {PLAIN}") as front:
        words = ("doctor", "--json", "--url", front)
        result = await asyncio.to_thread(processes.loom, *words, cwd=tmp_path, LOOM_ACCESS_KEYS="missing")

    fixes = {each["check"]: each["fix"] for each in json.loads(result.stdout)["checks"] if each["verdict"] == "wrong"}
    assert "client_max_body_size" in fixes["proxy: bodies"]
    assert "proxy_read_timeout" in fixes["proxy: timeout"]
    assert "LOOM_ACCESS_KEYS" in fixes["keys"]


def make_saving(may_end):
    """Return a workflow that waits for a message while its step saves a checkpoint. So the worker writes a note."""

    @loom.step
    async def save() -> bytes | None:
        await loom.this_step().checkpoint.put(b"half")
        await may_end.wait()
        return await loom.this_step().checkpoint.get()

    @loom.workflow
    async def saving(ctx: loom.Context) -> bytes | None:
        saved, _ = await ctx.gather(save(), ctx.receive("go"))
        return saved

    return saving


async def is_logged(caplog, text):
    """Return whether the log has this text."""
    return text in caplog.text


async def test_notes_and_checkpoints_pass_a_proxy_that_redirects_escaped_slashes(url, caplog):
    """A name of the user's still needs the proxy's setting, which the error names."""
    saving = make_saving(may_end := asyncio.Event())
    with running_nginx(url, AS_ENVOY_GATEWAY) as front:
        async with (
            loom.Client(front) as client,
            run_worker(front, [saving]),
            httpx.AsyncClient(trust_env=False) as http,
        ):
            execution = await client.start(saving)
            note = f"{url}/v1/namespaces/default/executions/{execution.id}/transcripts/{REF}"

            async def is_noted():
                return (await http.get(note)).is_success

            await until(is_noted)
            await execution.send("go")
            may_end.set()

            assert await execution.result() == b"half"
            with pytest.raises(StoreUnavailable, match=r"307, a redirect to .*/a/b.*, and.*escapedSlashesAction"):
                await client.run_schedule("a/b")


async def test_a_note_that_cannot_be_written_holds_up_nothing(url, caplog):
    """The log names the cause."""
    saving = make_saving(may_end := asyncio.Event())
    with running_nginx(url, f"location ~ /transcripts/loom {{ return 307 /elsewhere; }} {PLAIN}") as front:
        async with loom.Client(url) as client, run_worker(front, [saving]), asyncio.timeout(30):
            execution = await client.start(saving)
            await until(lambda: is_logged(caplog, "can't keep a note"))
            await execution.send("go")
            may_end.set()

            assert await execution.result() == b"half"
    assert "/elsewhere" in caplog.text


async def test_a_checkpoint_that_cannot_be_written_is_retried_aloud(url, caplog):
    """A step that went on without its checkpoint would repeat its work after a crash."""
    saving = make_saving(may_end := asyncio.Event())
    may_end.set()
    with running_nginx(url, f"location ~ /transcripts/checkpoints {{ return 307 /elsewhere; }} {PLAIN}") as front:
        async with loom.Client(url) as client, run_worker(front, [saving], ttl_ms=1_500):
            execution = await client.start(saving)
            await execution.send("go")

            await until(lambda: is_logged(caplog, "retrying PutTranscript: a proxy"))
            assert (await client.get(execution.id)).display_status == "running"
