"""`loom approvals`, `loom decide` and `loom ask`."""

from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.subjects import KeyedCodec
from loom_conformance.approvals import requested
from loom_conformance.harness import event


async def start_asking(shell, id):
    """Start an execution with an open approval."""
    await shell.start(id)
    await shell.append(await shell.claim(id), requested(show={"cents": 900}, schema={"type": "boolean"}, by=["ada"]))


async def test_approvals_lists_what_waits_and_the_command_that_decides_it(shell):
    """A list that is cut says so."""
    empty = await shell("approvals", "--json")
    for id in ("o-1", "o-2"):
        await start_asking(shell, id)

    listed, one = await shell("approvals", "--limit", "1"), await shell("approvals", "o-2")

    assert empty.document == []
    assert listed.out.splitlines()[1].split()[:3] == ["o-1", "refund", "ada"]
    assert ("o-2" in listed.out, "the oldest 1" in listed.err) == (False, True)
    assert '{"type":"boolean"}' in one.out
    assert "loom decide o-2 refund DECISION" in one.out
    assert "loom decide o-1 refund DECISION" in (await shell("why", "o-1")).out


async def test_decide_reports_each_refusal_and_show_names_the_decider(shell):
    """I65: only the third decision counts."""
    await start_asking(shell, "o-1")
    words = [("true",), ("yes", "--as", "ada"), ("true", "--as", "ada"), ("false", "--as", "ada")]

    results = [await shell("decide", "o-1", "refund", *each) for each in words]

    assert [result.exit for result in results] == [2, 2, 0, 1]
    assert "already decided by ada" in results[3].err
    assert "refund was decided by ada: true" in (await shell("show", "o-1")).out


async def test_a_server_without_keys_believes_a_group(shell):
    """The list says who may decide, and the refusal names the option."""
    await shell.start("o-1")
    await shell.append(await shell.claim("o-1"), requested(groups=["finance"], not_by=["ada"]))
    words = "decide", "o-1", "refund", "true", "--as"

    assert "the group finance other than ada" in (await shell("approvals", "o-1")).out
    assert "--group" in (await shell(*words, "bob")).err
    assert "ada is excluded" in (await shell(*words, "ada", "--group", "finance")).err
    assert (await shell(*words, "bob", "--group", "finance")).exit == 0


async def test_ask_prints_the_reply_of_a_request_that_timed_out_before(shell):
    """I66: without --id a request is withdrawn instead."""
    await shell.start("o-1")
    late = [await shell("ask", "o-1", "add", "1", "--timeout", "0", *id) for id in ((), ("--id", "m"))]
    consumed = NewEvent(kind="MESSAGE_CONSUMED", message_id="m")
    await shell.append(await shell.claim("o-1"), consumed, event("EXECUTION_MESSAGE_REPLIED", 7, message_id="m"))

    again = await shell("ask", "o-1", "add", "1", "--id", "m")

    assert [(each.exit, "withdrawn" in each.err) for each in late] == [(8, True), (8, False)]
    assert (again.exit, again.out) == (0, "7\n")


async def test_ask_codes_the_payload_for_the_subject_of_its_receiver(shell, monkeypatch):
    """Otherwise it would stay readable after that key is destroyed."""
    subjects = []

    class Noting(KeyedCodec):
        def encode_for(self, subject, data):
            subjects.append(subject)
            return data

        def decode_for(self, subject, data):
            return data

    monkeypatch.setattr("loom_cli.commands.ask.load_codec", lambda *_: Noting())
    start = c.Start(namespace="default", execution_id="o-1", batch_id="k", workflow="w", queue="q", subject="ada")
    await shell.store.ask(start)

    await shell("ask", "o-1", "add", "tea", "--timeout", "0")

    assert subjects == ["ada"] * 2  # a codec's first value is encoded twice, to see if it is random


async def test_why_and_show_report_a_message_that_was_never_read(shell):
    """I16."""
    await shell.start("o-1")
    claimed = await shell.claim("o-1")
    await shell("send", "o-1", "moved", "1")
    await shell.append(claimed, event("EXECUTION_COMPLETED"))

    for command in ("why", "show"):
        assert 'ended with 1 message that it never read: "moved"' in (await shell(command, "o-1")).out
    assert [reason["count"] for reason in (await shell("show", "o-1", "--json")).document["missed"]] == [1]
