"""An erasure leaves a customer's marker in no table, no object and no page (I74)."""

import asyncio
import html
import json
import logging
import re
from contextlib import suppress
from urllib.parse import urldefrag, urljoin

import httpx
import pytest

import loom
from loom.kernel import calls as c
from loom.kernel.model.conversations import ToolCall
from loom.retention.policies import OwnPolicy, WriteWorkflowPolicy
from loom.retention.sweeps import SweepNow
from loom_cli.__main__ import main
from tests.fixtures.conversations import say
from tests.fixtures.embedded import PATIENCE_S
from tests.fixtures.erasures import find, read_database, read_folder
from tests.fixtures.event_stores import migrated_database
from tests.fixtures.postgres import free_port
from tests.fixtures.waiting import until
from tools.drills.access.matrix import Keys, access_of
from tools.drills.access.people import SETTINGS, sign_in

MARKERS = {"ada": "AdaLovelace", "bo": "BoDiddley"}
LARGE, HUGE = 300_000, 500_000  # characters of a large value, and of one for the bucket
WITH_VALUES = {
    *("heads", "events", "edges", "inbox", "approvals", "metas", "blobs", "reports", "large_values", "schedules"),
    *("troubles", "archive", "values", "console"),
}
SHA_256 = re.compile(rb"[0-9a-f]{64}")
WITH_DIGESTS = {"migrations", "seen_keys", "budgets", "archive_copies"}  # of scripts, options, keys and pointers

refunded = []


@loom.step
async def pad(text: str, size: int) -> str:
    """Log the text, and return a value of this size."""
    logging.getLogger("shop").warning("padding %s", text)
    return text.ljust(size)


@loom.step(record_arguments=True, reserve={"usd": 1})
async def talk(text: str) -> None:
    """Report the text, and never end."""
    loom.this_step().report(text)
    await asyncio.Event().wait()


@loom.step(queue="bank")
async def refund(text: str) -> str:
    """Run on another queue."""
    refunded.append(text)
    return text


@loom.workflow
async def echo(ctx: loom.Context, text: str, extra: int = 0) -> str:
    """Return the text, after large values if there are `extra` characters to make them unique."""
    for size in (LARGE, HUGE) if extra else ():
        await pad(text, size + extra)
    return text


@loom.workflow
async def doomed(ctx: loom.Context, text: str) -> None:
    """Fail with the text."""
    raise loom.Fatal(text)


@loom.workflow
async def account(ctx: loom.Context, text: str, is_first: bool = True) -> None:
    """Have the text in every place that a workflow can write. Clean up with a child and a routed step."""
    if is_first:
        ctx.continue_as_new(text, False)
    ctx.set_status(text)
    ctx.budget(5, "usd", name="customer", key=text)
    await say("support", text, ToolCall(id="1", name="look", arguments={"for": text}), prompt=text)
    await ctx.emit("noted", text)
    await ctx.run_child(echo.options(key=text), text, 2)
    with suppress(loom.ChildFailed):
        await ctx.run_child(doomed, text)
    await ctx.approval("check", show=text, type=str)
    try:
        await ctx.receive("note")
        await talk(text)
    finally:
        await refund(await ctx.run_child(echo, text))


async def spread_marker(client, subject):
    """Leave an open account, a failed run with its rerun and fork, runs in a row, a transcript and a schedule."""
    text, ask = MARKERS[subject], client.store.ask
    at, own = {"namespace": "default", "execution_id": subject}, {"subject": subject, "tags": [text]}
    opened = await client.start(account.options(id=subject, group=text, **own), text)
    approval = await until(lambda: anext(client.approvals(subject), None))
    await opened.decide(approval.key, text)
    for name in ("note", "unread"):
        await opened.send(name, text, key=text)
    await ask(c.SetNote(**at, incarnation="*", note=text))
    async for update in client.follow(subject):
        if update.values:
            break
    await client.outcome((await client.start(doomed.options(id=f"{subject}-failed", **own), text)).id)
    for new_id in (f"{subject}-fork", None):
        await client.outcome((await client.rerun(f"{subject}-failed", new_id=new_id)).execution.execution_id)
    for _ in range(2):
        await (await client.start(echo.options(id=f"{subject}-serial", if_exists="again", **own), text)).result()
    engine = at | {"execution_id": f"{subject}-engine"}
    await ask(c.Start(**engine, batch_id="start", workflow="engine", subject=subject))
    await ask(c.PutTranscript(**engine, incarnation="*", ref="turn", data=text.encode()))
    await client.terminate(engine["execution_id"], reason=text)
    await client.schedule(f"{subject}-leap", loom.Cron("0 0 29 2 *"), echo.options(**own), text.ljust(LARGE))


async def read_pages(url, known):
    """Return the console's pages that are `known`, and those that links lead to. Only ada's may have a query."""
    pages, waiting = {}, [f"{url}/console", *known]
    async with httpx.AsyncClient(trust_env=False, follow_redirects=True, timeout=PATIENCE_S) as http:
        while waiting:
            if (address := waiting.pop()) in pages:
                continue
            response = await http.get(address)
            assert response.status_code < 500, address
            asked_for = address.partition("/values/")[2] if response.is_error else ""  # an error repeats this digest
            pages[address] = response.content.replace(asked_for.encode(), b"")
            links = (html.unescape(link) for link in re.findall(r'<a [^>]*href="([^"]+)"', response.text))
            found = (urldefrag(urljoin(f"{url}/", link)).url for link in links)
            waiting += (
                link for link in found if link.startswith(f"{url}/console") and ("?" not in link or "/ada?" in link)
            )
    return pages


@pytest.fixture(params=["sqlite", "postgres"])
async def database(request, postgres, tmp_path, monkeypatch):
    """Yield None for a folder, and then the URL of a database."""
    monkeypatch.setenv("LOOM_ARCHIVE", str(tmp_path / "archive"))
    monkeypatch.setenv("LOOM_LARGE_VALUES", str(tmp_path / "values"))
    monkeypatch.setenv("LOOM_LIMITS_VALUE_BYTES", str(HUGE))
    monkeypatch.setenv("LOOM_DEV", "1")
    refunded.clear()
    async with migrated_database(postgres) as made:
        yield made.owner if request.param == "postgres" else None


@pytest.mark.exhaustive(every=2)
async def test_the_marker_is_everywhere_before_and_nowhere_after(database, tmp_path, capsys):
    """The other customer's marker stays wherever it was. `loom erase` calls over REST."""
    address, pages = f"127.0.0.1:{free_port()}", {}

    async def read_everything():
        pages.update(await read_pages(f"http://{address}", pages))
        stored = read_folder(tmp_path) | (await read_database(database) if database else {})
        return stored | {f"console/{name}": page for name, page in pages.items()}

    work = [account, echo, doomed, refund]
    async with loom.embedded(
        database or tmp_path / "data", work, serve=address, ttl_ms=6_000, step_logs=True
    ) as client:
        for subject, text in MARKERS.items():
            await (await client.start(echo.options(subject=subject), text, 1)).result()
        await client.store.ask(WriteWorkflowPolicy(namespace="default", workflow="echo", keep=OwnPolicy(completed=0)))
        await client.store.ask(SweepNow(dry_run=False))
        for subject in MARKERS:
            await spread_marker(client, subject)
        listed = await client.store.ask(c.ListErasable(namespace="default", subject="ada", requested_at=2**60))
        digests = [digest for each in (*listed.items, *listed.schedules) for digest in each.digests]
        (padded,) = [each async for each in client.list(workflow="echo", parent="ada")]
        assert [log.lines[0].text async for log in client.step_logs(padded.execution_id)] == ["padding AdaLovelace"] * 2
        before = await read_everything()

        words = [
            "erase",
            "--subject",
            "ada",
            "--reason",
            "ticket 4411",
            "--yes",
            "--json",
            "--url",
            f"http://{address}",
        ]
        code = await asyncio.to_thread(main, words)

        receipt, after = json.loads(capsys.readouterr().out), await read_everything()
        assert (code, receipt["remnants"], refunded) == (0, [], [MARKERS["ada"]])
        assert [receipt[name] for name in ("executions", "archived", "large_values", "schedules")] == [12, 1, 5, 1]
        assert {name.partition("/")[0] for name in find(before, MARKERS["ada"], *digests)} >= WITH_VALUES
        assert find(after, MARKERS["ada"], *digests) == set()
        assert {name.partition("/")[0] for name in find(after, MARKERS["bo"])} >= WITH_VALUES
        assert await client.audit(full=True) == ()

        assert (await client.erase(subject="bo", force=True)).state == "done"
        last = await read_everything()
        assert (find(last, MARKERS["bo"]), refunded) == (set(), [MARKERS["ada"]])
        assert {name for name, data in last.items() if "/" not in name and SHA_256.search(data)} <= WITH_DIGESTS


@loom.workflow
async def signed(ctx: loom.Context) -> None:
    """Receive a message, and wait for two decisions."""
    await ctx.receive("note")
    await ctx.approval("first")
    await ctx.approval("second")


async def test_an_erasure_removes_the_readable_names_of_callers(database, tmp_path, monkeypatch):
    """A start, a received message, an unread message and a decision each have their own name."""
    monkeypatch.delenv("LOOM_DEV")
    for name, value in (access_of(tmp_path, Keys(tmp_path)) | SETTINGS).items():
        monkeypatch.setenv(name, value)
    address, names = f"127.0.0.1:{free_port()}", []

    async def post(path, body):
        names.append(f"Readable{len(names)}")
        headers = sign_in("id-1", "all-staff", name=names[-1])
        (
            await http.post(f"http://{address}/v1/namespaces/default/{path}", json=body, headers=headers)
        ).raise_for_status()

    async def list_stored():
        stored = read_folder(tmp_path) | (await read_database(database) if database else {})
        return [name for name in names if find(stored, name)]

    engine = loom.embedded(database or tmp_path / "data", [signed], serve=address)
    async with engine as client, httpx.AsyncClient(trust_env=False, timeout=PATIENCE_S) as http:
        await post("workflows/signed?id=s&subject=ada", [])
        await post("executions/s/send/note", 1)
        await post("executions/s/send/unread", 1)
        await until(lambda: anext(client.approvals("s"), None))
        await post("executions/s/decide/first", True)
        assert await list_stored() == names

        assert (await client.erase(subject="ada", force=True)).state == "done"

        assert await list_stored() == []
