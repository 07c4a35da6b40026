import asyncio
import json
from dataclasses import replace
from typing import Any

import pytest

from loom.errors import StoreUnavailable
from loom.ids import ExecutionId, ExecutionRef, Sequence
from loom.kernel import calls as c
from loom.kernel.model import parks as p
from loom.kernel.model.events import NewEvent
from loom.kernel.model.raw_json import RawJson
from loom.kernel.text.commands import Commands
from loom.stores.timer_store import REDRIVE, WAKE, Schedule, TimerKey
from loom_cli.commands.start import make_id
from tests.fixtures.cli.shell import NAMESPACE, Shell

PAID = p.MessageWait(id="w1", message=p.Message(name="paid", key="7"))
BLOCK = p.OperatorWait(id="b1", operator=p.Operator(reason="NonDeterminism", expected="step a", actual="step b"))


async def read_first(shell: Shell, id: str) -> dict[str, Any]:
    """Return the payload of an execution's first event."""
    log = await shell.store.ask(c.ReadEvents(namespace=NAMESPACE, execution_id=ExecutionId(id)))
    return json.loads(log.events[0].payload)


# --- start


async def test_start_prints_only_the_id_to_stdout(shell: Shell) -> None:
    """So `id=$(loom start order)` works."""
    result = await shell("start", "order", "Ada", "5", '{"a": 1}', "--id", "o-1")

    assert (result.exit, result.out) == (0, "o-1\n")
    assert "next: loom result o-1" in result.err
    assert "next: loom why o-1" in result.err


async def test_an_id_is_used_again(shell: Shell) -> None:
    """By a start and by a message. `loom result` finds a run that was replaced under its own name."""
    await shell("start", "order", "1", "--id", "o-1")
    first = await shell.store.ask(c.ReadHead(namespace=NAMESPACE, execution_id=ExecutionId("o-1")))
    await shell("start", "order", "2", "--id", "o-1", "--if-exists", "replace")
    assert "o-1 already exists" in (await shell("start", "order", "3", "--id", "o-1", "--if-exists", "again")).err
    assert (await read_first(shell, "o-1"))["input"] == [2]
    await shell("cancel", "o-1")

    await shell("send", "o-1", "paid", "--start", "order", "--arg", "4", "--if-exists", "again")

    assert (await read_first(shell, "o-1"))["input"] == [4]
    assert "a later start has replaced it" in (await shell("result", f"o-1~{int(first.incarnation)}")).err
    assert "--if-exists is for the workflow to start" in (await shell("send", "o-1", "a", "--if-exists", "again")).err


async def test_start_sends_its_arguments_as_the_workflow_input(shell: Shell) -> None:
    """Arguments that are valid JSON are decoded, others are text. `--input` sets the whole input."""
    await shell("start", "order@2", "--id", "o-1", "Ada", "5", '{"a": 1}', "--queue", "fast")
    await shell("start", "order", "--id", "o-2", "--input", '{"name": "Ada"}')
    await shell("start", "order", "--id", "o-3")

    started = await read_first(shell, "o-1")
    assert (started["workflow"], started["code_version"], started["queue"]) == ("order", "2", "fast")
    assert started["input"] == ["Ada", 5, {"a": 1}]
    assert (await read_first(shell, "o-2"))["input"] == {"name": "Ada"}
    assert (await read_first(shell, "o-3"))["input"] == []


async def test_numbers_that_json_does_not_have_are_sent_as_text(shell: Shell) -> None:
    """Python's parser accepts them, but the server refuses them. A very long number is valid JSON."""
    digits = "9" * 5_000

    started = await shell("start", "order", "--id", "o-1", "NaN", "Infinity", "[NaN]", digits, "--", "-Infinity")

    assert started.exit == 0
    log = await shell.store.ask(c.ReadEvents(namespace=NAMESPACE, execution_id=ExecutionId("o-1")))
    assert f'["NaN","Infinity","[NaN]",{digits},"-Infinity"]' in log.events[0].payload


async def test_start_generates_a_valid_id(shell: Shell) -> None:
    """It matches `[A-Za-z0-9._-]{1,200}` for any name of a workflow."""
    result = await shell("start", "order_" + "x" * 190)

    assert result.exit == 0
    assert len(result.out) < 200
    assert make_id("déjà vu~").startswith("d-j--vu--")


async def test_start_of_an_existing_id_is_refused_with_advice(shell: Shell) -> None:
    """With `--if-exists return` the command prints the existing execution."""
    await shell("start", "order", "--id", "o-1")

    refused = await shell("start", "order", "--id", "o-1")
    returned = await shell("start", "order", "--id", "o-1", "--if-exists", "return", "--json")

    assert (refused.exit, refused.out) == (1, "")
    assert "already-exists" in refused.err
    assert "--if-exists return" in refused.err
    assert returned.exit == 0
    assert returned.document["created"] is False


async def test_start_wait_prints_the_result(shell: Shell) -> None:
    """This is the last of the three commands of a first workflow."""
    await shell.start("o-1")
    await shell.end("o-1", "EXECUTION_COMPLETED", RawJson('"hello"'))

    result = await shell("start", "order", "--id", "o-1", "--if-exists", "return", "--wait")

    assert (result.exit, result.out) == (0, '"hello"\n')


# --- list


async def test_list_prints_the_newest_executions_first_in_plain_columns(shell: Shell) -> None:
    """Output that does not go to a terminal has no colours."""
    for id in ("a-1", "a-2", "b-1"):
        await shell.start(id)
    await shell.claim("a-2")

    result = await shell("list")
    rows = [line.split()[:2] for line in result.out.splitlines()]

    assert result.exit == 0
    assert rows == [["EXECUTION", "STATUS"], ["b-1", "pending"], ["a-2", "running"], ["a-1", "pending"]]
    assert "\x1b" not in result.out + result.err


async def test_list_filters_by_status_workflow_and_id_prefix(shell: Shell) -> None:
    """The status may be a stored or a derived one."""
    await shell.start("a-1")
    await shell.start("a-2", workflow="pay")
    await shell.start("b-1")
    await shell.park(await shell.claim("b-1"), BLOCK)

    async def ids(*words: str) -> list[str]:
        return [item["execution_id"] for item in (await shell("list", "--json", *words)).document["items"]]

    assert await ids("--status", "pending") == ["a-2", "a-1"]
    assert await ids("--status", "blocked") == ["b-1"]
    assert await ids("--status", "parked", "--status", "pending") == ["b-1", "a-2", "a-1"]
    assert await ids("--status", "runnable") == []
    assert await ids("--workflow", "pay") == ["a-2"]
    assert await ids("--prefix", "a-") == ["a-2", "a-1"]
    assert await ids("--namespace", "other") == []


async def test_list_reports_that_it_was_cut_off(shell: Shell) -> None:
    """Otherwise the list would look complete."""
    for n in range(3):
        await shell.start(f"a-{n}")

    cut, whole = await shell("list", "--limit", "2"), await shell("list", "--limit", "3")

    assert len(cut.out.splitlines()) == 3
    assert "--limit" in cut.err
    assert whole.err == ""
    assert (await shell("list", "--limit", "2", "--json")).document["more"] is True


async def test_list_counts_prints_the_number_of_executions_per_status(shell: Shell) -> None:
    """With `--json` the counts are an object. `more` is empty while all executions are counted."""
    await shell.start("a-1")
    await shell.start("a-2")
    await shell.end("a-2", "EXECUTION_COMPLETED")

    assert (await shell("list", "--counts", "--json")).document == {
        "counts": {"pending": 1, "completed": 1},
        "more": [],
    }


# --- show


async def test_show_prints_head_and_timeline(shell: Shell) -> None:
    """One command prints the whole history, with the token of each event as `epoch.counter`."""
    await shell.start("o-1", ["Ada"])
    claimed = await shell.claim("o-1")
    await shell.append(claimed, NewEvent(kind="invoice.sent", payload=RawJson('{"no": 4}')))

    result = await shell("show", "o-1")
    lines = [line.split() for line in result.out.splitlines()]

    assert result.exit == 0
    assert ["status", "running"] in lines
    assert ["token", "1.1"] in lines
    assert lines[-3:-1][0] == ["SEQ", "WHEN", "TOKEN", "KIND", "WHAT"]
    assert lines[-1] == ["2", "+0ms", "1.1", "invoice.sent", '{"no":', "4}"]
    assert claimed.credential.grant_secret not in result.out


async def test_show_prints_the_newest_events_by_default(shell: Shell) -> None:
    """A log may have 50,000 events. The number of omitted ones is printed."""
    await shell.start("o-1")
    claimed = await shell.claim("o-1")
    for n in range(3):
        await shell.append(claimed, *[NewEvent(kind=f"e{n}") for _ in range(100)])

    newest, whole = await shell("show", "o-1"), await shell("show", "o-1", "--all", "--json")

    assert len([line for line in newest.out.splitlines() if line.endswith(" e2")]) == 100
    assert "201 earlier events" in newest.err
    assert [event["seq"] for event in whole.document["events"]] == list(range(1, 302))


async def test_show_json_prints_payloads_byte_for_byte(shell: Shell) -> None:
    """I4: payloads are stored and returned without change."""
    odd = RawJson('{"b": 1.0, "a": 1e400, "s": "\\ud800\\u0000"}')
    await shell.start("o-1")
    await shell.append(await shell.claim("o-1"), NewEvent(kind="x", payload=odd))

    assert odd in (await shell("show", "o-1", "--json")).out


# --- send, cancel, terminate, fail


async def test_send_resumes_an_execution_that_waits_for_the_message(shell: Shell) -> None:
    """This happens in the same transaction."""
    await shell.start("o-1")
    await shell.park(await shell.claim("o-1"), PAID)

    kept = await shell("send", "o-1", "other", "Ada", "--json")
    resumed = await shell("send", "o-1", "paid", '{"sum": 5}', "--key", "7", "--id", "m-1", "--json")
    repeated = await shell("send", "o-1", "paid", '{"sum": 5}', "--key", "7", "--id", "m-1", "--json")

    assert kept.document["resumed"] is False
    assert resumed.document == {"message_id": "m-1", "inbox_seq": 2, "resumed": True}
    assert repeated.document == resumed.document


async def test_send_can_start_a_missing_receiver(shell: Shell) -> None:
    """A receiver that exists only gets the message."""
    first = await shell("send", "till-3", "paid", "5", "--start", "ledger@2", "--arg", "7", "--id", "m-1")
    second = await shell("send", "till-3", "paid", "6", "--start", "other", "--id", "m-2")

    head = await shell.store.ask(c.ReadHead(namespace=NAMESPACE, execution_id=ExecutionId("till-3")))
    log = await shell.store.ask(c.ReadEvents(namespace=NAMESPACE, execution_id=ExecutionId("till-3")))
    assert (first.out, second.out) == ("m-1\n", "m-2\n")
    assert (head.workflow, head.code_version, head.queue) == ("ledger", "2", "default")
    assert log.events[0].payload.parse()["input"] == [7]
    assert (await shell("send", "nobody", "paid", "5")).exit == 6


async def test_result_waits_for_the_last_run_of_a_chain(shell: Shell) -> None:
    """I58: a run that continues as a new one has no result."""
    await shell.start("o-1")
    first = (await shell.claim("o-1")).credential
    waiting = asyncio.ensure_future(shell("result", "o-1"))
    await asyncio.sleep(0)
    at: dict[str, Any] = {"namespace": NAMESPACE, "execution_id": ExecutionId("o-1")}
    await shell.store.ask(c.ContinueAsNew(**at, credential=first, batch_id="k"))
    await shell.end("o-1", "EXECUTION_COMPLETED")

    assert (await waiting).exit == 0


async def test_evict_takes_an_execution_from_its_owner(shell: Shell) -> None:
    """The operator names the token that was seen, and the owner's next write is refused."""
    await shell.start("o-1")
    owner = (await shell.claim("o-1")).credential

    assert (await shell("evict", "o-1", "--token", "1.7")).exit not in (0, 2)
    taken = await shell("evict", "o-1", "--token", owner.token.display, "--reason", "it hangs")

    assert (taken.exit, taken.out) == (0, f"{owner.token.epoch}.{owner.token.counter + 1}\n")
    assert "runnable" in taken.err
    head = await shell.store.ask(c.ReadHead(namespace=NAMESPACE, execution_id=ExecutionId("o-1")))
    assert (head.display_status, head.owner) == ("runnable", None)
    assert (await shell("evict", "o-1")).exit not in (0, 2)


async def test_a_note_is_shown_until_it_is_removed(shell: Shell) -> None:
    """Two people who investigate the same execution see each other's notes."""
    await shell.start("o-1")

    assert (await shell("note", "o-1", "Ada looks into it")).out == "Ada looks into it\n"
    assert "Ada looks into it" in (await shell("show", "o-1")).out
    assert (await shell("note", "o-1")).out == "removed\n"
    assert "Ada" not in (await shell("show", "o-1")).out


async def test_delete_refuses_a_running_execution(shell: Shell) -> None:
    """I45: the message says why. A dry run deletes nothing."""
    await shell.start("o-1")
    assert "only ended executions" in (await shell("delete", "o-1")).err
    await shell.end("o-1", "EXECUTION_COMPLETED")

    assert (await shell("delete", "o-1", "--archived")).exit not in (0, 2)
    assert (await shell("delete", "o-1", "--dry-run")).out == "can be deleted\n"
    assert "completed" in (await shell("show", "o-1")).out
    assert (await shell("delete", "o-1")).out == "deleted\n"
    assert (await shell("result", "o-1")).exit not in (0, 2)


async def test_cancel_is_a_request_but_terminate_and_fail_end_the_execution(shell: Shell) -> None:
    """Only a pending execution is cancelled at once."""
    for id in ("pending", "running", "ended", "failed"):
        await shell.start(id)
        if id != "pending":
            await shell.claim(id)

    assert (await shell("cancel", "pending", "--reason", "late")).out == "cancelled\n"
    assert (await shell("cancel", "running", "--deadline", "5m")).out == "running\n"
    assert (await shell("terminate", "ended", "--reason", "stuck")).out == "cancelled\n"
    assert (await shell("fail", "failed", "--message", "no hope", "--json")).document["status"] == "failed"

    assert (await shell("result", "pending")).exit == 3
    assert (await shell("result", "ended")).exit == 4
    failed = await shell("result", "failed")
    assert (failed.exit, failed.out) == (1, "")
    assert "no hope" in failed.err


async def test_cancel_of_an_ended_execution_prints_its_status(shell: Shell) -> None:
    """The sentence is right for each status."""
    await shell.start("o-1")
    await shell("cancel", "o-1")

    again = await shell("cancel", "o-1", "--reason", "twice")

    assert again.exit == 1
    assert "illegal-transition: o-1 has already ended with status cancelled" in again.err


async def test_terminate_and_cancel_refuse_another_incarnation(shell: Shell) -> None:
    """Law 4: `*` means any incarnation. Naming one protects a later execution with the same id."""
    started = await shell.start("o-1")
    other, same = int(started.execution.incarnation) ^ 1, int(started.execution.incarnation)

    assert (await shell("terminate", "o-1", "--incarnation", str(other))).exit == 6
    assert (await shell("cancel", "o-1", "--chain", str(other))).exit == 6
    assert (await shell("send", "o-1", "x", "--chain", str(other))).exit == 6
    assert (await shell("terminate", "o-1", "--incarnation", str(same))).exit == 0


# --- resume


async def test_resume_continues_a_blocked_execution(shell: Shell) -> None:
    """Only an operator's resume, cancel, fail or terminate ends an operator wait."""
    await shell.start("o-1")
    parked = await shell.park(await shell.claim("o-1"), BLOCK)

    blocked = await shell("result", "o-1", "--timeout", "0")
    result = await shell("resume", "o-1", "--json")

    assert blocked.exit == 5
    assert "loom resume o-1" in blocked.err
    assert result.exit == 0
    assert result.document["resumed_seq"] == parked.park_seq + 1
    assert (await shell("list", "--status", "runnable", "--json")).document["items"][0]["execution_id"] == "o-1"


async def test_resume_refuses_another_park_than_the_one_named(shell: Shell) -> None:
    """I9: nothing changes, and the message names the next command."""
    await shell.start("o-1")
    parked = await shell.park(await shell.claim("o-1"), PAID)

    other = await shell("resume", "o-1", "--park", str(parked.park_seq + 1))
    this = await shell("resume", "o-1", "--park", str(parked.park_seq))
    again = await shell("resume", "o-1")

    assert (other.exit, this.exit, again.exit) == (1, 0, 1)
    assert "not-parked" in other.err
    assert "loom why o-1" in again.err


async def test_resume_blocked_continues_all_blocked_executions_of_a_workflow(shell: Shell) -> None:
    """A dry run only lists them. Executions that wait for something else stay parked."""
    for id, wait in (("o-1", BLOCK), ("o-2", BLOCK), ("o-3", PAID), ("refund-1", BLOCK)):
        await shell.start(id, workflow="refund" if id == "refund-1" else "order")
        await shell.park(await shell.claim(id), wait)

    dry = await shell("resume", "--blocked", "--workflow", "order", "--dry-run", "--json")
    still = await shell("list", "--status", "blocked", "--json")
    done = await shell("resume", "--blocked", "--workflow", "order", "--rate", "1000")

    assert [item["result"] for item in dry.document["items"]] == ["blocked", "blocked"]
    assert len(still.document["items"]) == 3
    assert "2 blocked executions found, 2 resumed" in done.err
    runnable = (await shell("list", "--status", "runnable", "--json")).document["items"]
    assert {item["execution_id"] for item in runnable} == {"o-1", "o-2"}


async def test_resume_blocked_leaves_out_executions_that_were_answered_meanwhile(
    shell: Shell, monkeypatch: pytest.MonkeyPatch
) -> None:
    """I9: the call names the park that was listed, so it can't resume a later one."""
    await shell.start("o-1")
    await shell.park(await shell.claim("o-1"), BLOCK)
    ask = shell.store.ask

    async def ask_after_a_rival(call: Any) -> Any:
        if isinstance(call, c.Resume):
            await ask(replace(call, batch_id="rival"))
        return await ask(call)

    monkeypatch.setattr(shell.store, "ask", ask_after_a_rival)

    result = await shell("resume", "--blocked", "--json")

    assert [item["result"] for item in result.document["items"]] == ["no longer blocked"]
    assert result.exit == 0


@pytest.mark.parametrize("words", [[], ["o-1", "--blocked"], ["o-1", "--dry-run"], ["--blocked", "--rate", "0"]])
async def test_resume_rejects_contradicting_arguments(shell: Shell, words: list[str]) -> None:
    """Resuming everything must be said explicitly."""
    assert (await shell("resume", *words)).exit == 2


async def test_resume_of_an_unknown_tail_is_contended(shell: Shell) -> None:
    """If the log ends with an answer that this server does not know, nothing is resumed."""
    started = await shell.start("o-1")
    await shell.park(await shell.claim("o-1"), PAID)
    await shell.store.append_stamped(started.execution, "EXECUTION_FROM_TOMORROW")

    result = await shell("resume", "o-1")

    assert result.exit == 1
    assert "resume-contended" in result.err


# --- result


@pytest.mark.parametrize(
    ("kind", "payload", "exit", "out"),
    [
        ("EXECUTION_COMPLETED", '{"b": 1.0, "a": 1e400}', 0, '{"b": 1.0, "a": 1e400}\n'),
        ("EXECUTION_FAILED", '{"type":"Boom","message":"it broke","details":null,"traceback":""}', 1, ""),
    ],
)
async def test_result_prints_the_result_and_exits_by_the_final_status(
    shell: Shell, kind: str, payload: str, exit: int, out: str
) -> None:
    """0: completed, with the result byte for byte. 1: failed, with the failure on stderr."""
    await shell.start("o-1")
    await shell.end("o-1", kind, RawJson(payload))

    result = await shell("result", "o-1")
    document = (await shell("result", "o-1", "--json")).out

    assert (result.exit, result.out) == (exit, out)
    assert payload in document
    assert ("it broke" in result.err) is (exit == 1)


async def test_result_is_found_before_later_audit_events(shell: Shell) -> None:
    """Audit events may follow the terminal event."""
    await shell.start("o-1")
    await shell.end("o-1", "EXECUTION_COMPLETED", RawJson("7"))
    for n in range(3):
        note = c.AppendIfUnchanged(
            namespace=NAMESPACE, execution_id=ExecutionId("o-1"), incarnation="*", kind="ANNOTATED", batch_id=f"n{n}"
        )
        await shell.store.ask(note)

    assert (await shell("result", "o-1")).out == "7\n"


async def test_result_exits_with_8_on_timeout(shell: Shell) -> None:
    """The execution continues."""
    await shell.start("o-1")

    result = await shell("result", "o-1", "--timeout", "0")

    assert (result.exit, result.out) == (8, "")
    assert "waits for a worker of order@0 on queue default" in result.err


async def test_commands_exit_with_6_if_the_execution_does_not_exist(shell: Shell) -> None:
    """This holds for every command that names an execution."""
    for words in (
        ["show", "x"],
        ["result", "x"],
        ["why", "x"],
        ["ownership", "x"],
        ["trace", "x"],
        ["send", "x", "paid"],
        ["cancel", "x"],
        ["terminate", "x"],
        ["evict", "x"],
        ["note", "x"],
        ["delete", "x"],
        ["resume", "x"],
        ["fail", "x"],
    ):
        result = await shell(*words)
        assert (result.exit, result.out) == (6, ""), words
        assert "not-found" in result.err


async def test_result_of_a_deleted_execution_names_its_final_status(shell: Shell) -> None:
    """The tombstone keeps it."""
    await shell.start("o-1")
    await shell.end("o-1", "EXECUTION_COMPLETED")
    await shell.store.ask(c.Delete(namespace=NAMESPACE, execution_id=ExecutionId("o-1"), incarnation="*"))

    result = await shell("result", "o-1", "--json")

    assert result.exit == 6
    problem = json.loads(result.err)
    assert problem["code"] == "deleted"
    assert problem["final_status"] == "completed"

    shown = await shell("show", "o-1")
    assert shown.exit == 6
    assert "completed" in shown.out


async def test_show_and_why_exit_by_the_status_of_the_execution(shell: Shell) -> None:
    """All commands that report on an execution share one table of exit codes."""
    for id in ("running", "completed", "failed", "cancelled", "terminated", "blocked"):
        await shell.start(id)
    await shell.claim("running")
    await shell.end("completed", "EXECUTION_COMPLETED")
    await shell("fail", "failed")
    await shell("cancel", "cancelled")
    await shell.claim("terminated")
    await shell("terminate", "terminated")
    await shell.park(await shell.claim("blocked"), BLOCK)

    exits = {"running": 0, "completed": 0, "failed": 1, "cancelled": 3, "terminated": 4, "blocked": 5}
    for command in ("show", "why"):
        assert {id: (await shell(command, id)).exit for id in exits} == exits


# --- why


async def test_why_includes_the_rows_of_the_timers_service(shell: Shell) -> None:
    """The output has the wait, its timer, the attempts and the next one."""
    started = await shell.start("o-1")
    wait = p.TimerWait(id="w1", timer=p.Timer(delay_ms=60_000))
    parked = await shell.park(await shell.claim("o-1"), wait)
    for park_seq, kind, attempt in ((parked.park_seq, WAKE, 0), (parked.park_seq, REDRIVE, 3), (99, WAKE, 0)):
        key = TimerKey.of(started.execution, Sequence(park_seq), "w1", kind)
        await shell.timers.schedule(Schedule(key=key, attempt=attempt, delay_ms=60_000))

    result = await shell("why", "o-1")

    assert "sleeps for another 1m00s" in result.out
    assert result.out.count("wakes at 2023-11-14 22:14:20.000Z (w1)") == 1
    assert "retries the resume at 2023-11-14 22:14:20.000Z (w1), contended 3 times" in result.out
    (cause,) = (await shell("why", "o-1", "--json")).document["causes"]
    assert [row["key"]["kind"] for row in cause["timers"]] == ["wake", "redrive"]


async def test_why_follows_children_to_the_missing_message(shell: Shell) -> None:
    """The parent waits for a child that waits for a message."""
    await shell.start("parent")
    claimed = await shell.claim("parent")
    child = await shell.store.ask(
        c.StartChild(
            namespace=NAMESPACE,
            execution_id=ExecutionId("parent"),
            credential=claimed.credential,
            batch_id="child",
            child_key="pay",
            workflow="pay",
            queue="default",
        )
    )
    await shell.park(await shell.claim(child.child.execution_id, "m" * 32), PAID)
    await shell.park(claimed, p.ChildWait(id="w9", child=p.Child(key="pay")))

    result = await shell("why", "parent")

    causes = (await shell("why", "parent", "--json")).document["causes"]
    assert [(cause["depth"], cause["head"]["execution_id"]) for cause in causes] == [
        (0, "parent"),
        (1, child.child.execution_id),
    ]
    assert 'parent waits for its child pay, which has waited 0ms for the message "paid" with key 7.' in result.out
    assert f"\n      loom send '{child.child.execution_id}' paid PAYLOAD --key 7\n" in result.out


async def test_why_names_the_missing_worker(shell: Shell) -> None:
    """No worker polls the queue for this workflow. The message suggests a command."""
    await shell.start("o-1")

    result = await shell("why", "o-1")

    assert "for a worker: no worker on queue 'default' runs 'order@0'" in result.out
    assert "\n      loom run FILE\n" in result.out
    assert result.err == "", "there is one suggestion, not two"


async def test_why_suggests_a_worker_on_the_queue_of_the_execution(shell: Shell) -> None:
    """A worker without `--queue` would not take it."""
    await shell("start", "order", "--id", "o-1", "--queue", "slow")

    assert "loom run FILE --queue slow\n" in (await shell("why", "o-1")).out


def test_a_django_project_is_told_of_its_own_worker() -> None:
    """`manage.py loom run` is refused, and the settings have the server."""
    commands = Commands(worker=("python", "manage.py", "loomworker"), url="http://127.0.0.1:7400")
    execution = ExecutionRef(namespace="default", execution_id="o-1", incarnation=1)

    remedy = commands.format_remedy(execution, c.Reason(code="no-worker"), "slow")

    assert remedy == "python manage.py loomworker --queue slow"


async def test_why_works_while_the_timers_service_is_down(shell: Shell) -> None:
    """The outage itself is listed as a cause."""

    class Down:
        async def read(self, call: Any) -> Any:
            raise StoreUnavailable("no")

    shell.timers = Down()  # type: ignore[assignment]
    await shell.start("o-1")
    before = await shell("why", "o-1")
    await shell.park(await shell.claim("o-1"), PAID)

    result = await shell("why", "o-1")

    assert result.exit == 0
    assert "the timers service can't be reached" in result.out
    assert "timers" not in before.out  # nothing is parked, so timers can't know anything


# --- ownership


async def test_ownership_shows_the_late_writes_of_a_frozen_worker(shell: Shell) -> None:
    """The timeline shows each owner's token and writes, and refused late writes with both tokens."""
    await shell.start("o-1")
    frozen = await shell.claim("o-1")
    shell.clock.advance(61_000)
    taker = await shell.claim("o-1", "t" * 32)
    await shell.append(taker, NewEvent(kind="x"))
    with pytest.raises(Exception, match=r"1\.1 presented"):
        await shell.append(frozen, NewEvent(kind="y"))
    await shell.park(taker, PAID)
    await shell("send", "o-1", "paid", "--key", "7")

    result = await shell("ownership", "o-1")
    tokens = (await shell("ownership", "o-1", "--json")).document["tokens"]

    assert result.exit == 0
    assert [(row["display"], row["rule"], row["owner"]) for row in tokens] == [
        ("0.0", "start", None),
        ("1.1", "claim", "worker-1"),
        ("1.2", "claim", "worker-1"),
        ("1.3", "send", None),
    ]
    refused = next(line for line in result.out.splitlines() if line.startswith("1.1"))
    assert "events 1 times: stale, 1.2 was current" in refused
    assert frozen.credential.grant_secret not in result.out
