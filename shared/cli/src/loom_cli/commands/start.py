"""Commands that change an execution: start, send, cancel, terminate, fail, evict, note, delete."""

from __future__ import annotations

import secrets
from argparse import ArgumentParser, Namespace
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace

from loom.client.payloads.converter import Packed
from loom.client.start_checks import locate_doubt
from loom.client.values import Values
from loom.client.workflow_ref import workflow_ref
from loom.errors import Invalid, LoomError
from loom.ids import ANY, Chain, DecimalString, ExecutionId, Incarnation, Token
from loom.kernel import calls as c
from loom.kernel.raw_json import NULL, RawJson
from loom_cli.commands.result import report_end
from loom_cli.exits import Exit
from loom_cli.frame.command import Command, Session, declare_execution, declare_server, duration, filled_text
from loom_cli.frame.inputs import ask_with_notes, json_text, read_arguments, read_file, read_input, read_word
from loom_cli.frame.output import Output
from loom_cli.loading.targets import declare_codec, load_codec

# --- start ------------------------------------------------------------------------------------------------------------


def _declare_start(parser: ArgumentParser) -> None:
    parser.add_argument("workflow", metavar="WORKFLOW", help="name or name@version (default: the newest version)")
    declare_input(parser)
    parser.add_argument("--id", type=filled_text, help="execution ID (default: workflow name and a random suffix)")
    parser.add_argument("--queue", default="default", help="queue of the workers that may run it (default: default)")
    parser.add_argument(
        "--if-exists",
        choices=("raise", "return"),
        default="raise",
        help="if the ID exists, raise an error or return that execution (default: raise)",
    )
    parser.add_argument("--recreate", action="store_true", help="use the ID of a deleted execution again")
    parser.add_argument("--delay", type=duration, metavar="DURATION", help="wait this long before the first run")
    parser.add_argument("--timeout", type=duration, metavar="DURATION", help="request cancellation after this time")
    parser.add_argument("--subject", type=filled_text, help="whose data it holds, such as a customer")
    parser.add_argument("--group", type=filled_text, help="group whose turns and limits it shares, such as a tenant")
    parser.add_argument("--priority", type=int, metavar="N", help="-100 to 100; a higher one runs first (default: 0)")
    parser.add_argument("-w", "--wait", action="store_true", help="wait for the execution to end and print its result")
    declare_codec(parser)
    declare_server(parser)


def declare_input(parser: ArgumentParser) -> None:
    """Add the arguments that `choose_input` reads."""
    parser.add_argument("args", metavar="ARG", nargs="*", default=[], help="argument, as JSON or text; repeatable")
    parser.add_argument(
        "--arg-file", action="append", metavar="FILE", help="JSON file with a further argument; - is stdin; repeatable"
    )
    parser.add_argument("--input", type=json_text, metavar="JSON", help="the whole input, instead of ARG")
    parser.add_argument("--input-file", metavar="FILE", help="JSON file with the whole input; - is stdin")


async def _start(args: Namespace, session: Session) -> Exit:
    output, workflow = session.output, workflow_ref(args.workflow)
    given, codec = choose_input(args, output), load_codec(args.codec, output.warn)
    async with session.connect(args.url) as server:
        input = await Values(server.store.ask, args.namespace, codec, args.subject).write_packed(given)
        call = c.Start(
            namespace=args.namespace,
            execution_id=make_id(workflow.name) if args.id is None else args.id,
            batch_id=secrets.token_hex(16),
            workflow=workflow.name,
            code_version=workflow.version,
            queue=args.queue,
            input=input.json,
            types=input.types,
            if_exists=args.if_exists,
            recreate=args.recreate,
            delay_ms=args.delay,
            timeout_ms=args.timeout,
            subject=args.subject,
            group=args.group,
            priority=args.priority,
        )
        started = await ask_with_notes(server.store, call)
        with suppress(LoomError):  # the server is older, or the key can't read
            if doubt := await locate_doubt(server.store.ask, replace(call, input=given.json), is_typed=True):
                output.warn(doubt.text)
        if args.wait:
            return await report_end(server.store, output, call.namespace, call.execution_id, None, codec)
    report_started(output, started, args.codec)
    return Exit.COMPLETED


def choose_input(args: Namespace, output: Output) -> Packed:
    """Return the input from ARG, --input or the files. Raises Invalid."""
    if bool(args.args or args.arg_file) + (args.input is not None) + (args.input_file is not None) > 1:
        raise Invalid("--input and --input-file are the whole input: pass one of them, or arguments")
    if args.input_file is not None:
        return read_input(read_file(args.input_file))
    return read_arguments(args.args, args.arg_file, output.warn) if args.input is None else read_input(args.input)


def report_started(output: Output, started: c.Started, codec: str | None) -> None:
    """Print the execution's id, and the commands that follow it."""
    execution = started.execution.execution_id
    output.value(started, execution)
    done = f"started {execution}" if started.created else f"{execution} already exists"
    output.note(f"{done} ({started.status})")
    result = output.commands.format("result", execution, codec=codec)
    output.hint(result, "waits for the execution to end and prints its result")
    output.hint(output.commands.format("why", execution), "shows what the execution is waiting for")


def make_id(workflow: str) -> ExecutionId:
    """Return a new execution id: the workflow's name, without characters that ids can't have, and a random suffix."""
    name = "".join(char if char.isascii() and (char.isalnum() or char in "._-") else "-" for char in workflow)
    return ExecutionId(f"{name[:150]}-{secrets.token_hex(4)}")


# --- send, cancel, terminate, fail ------------------------------------------------------------------------------------


def _declare_send(parser: ArgumentParser) -> None:
    declare_execution(parser)
    parser.add_argument("name", metavar="NAME", help="message name, as in ctx.receive")
    parser.add_argument("payload", metavar="PAYLOAD", nargs="?", help="message content, as JSON or text")
    parser.add_argument("--payload-file", metavar="FILE", help="JSON file with the message content; - is stdin")
    parser.add_argument("--key", help="message key, as in ctx.receive")
    parser.add_argument(
        "--id",
        type=filled_text,
        metavar="MESSAGE",
        help="message ID; resending the same ID has no effect (default: random)",
    )
    _declare_chain(parser)
    parser.add_argument(
        "--start", metavar="WORKFLOW", help="if the ID is free, start this workflow: name or name@version"
    )
    parser.add_argument("--arg", action="append", metavar="ARG", help="with --start: workflow argument; repeatable")
    parser.add_argument(
        "--arg-file", action="append", metavar="FILE", help="with --start: JSON file with a further argument"
    )
    parser.add_argument("--queue", default="default", help="with --start: queue (default: default)")
    parser.add_argument("--subject", type=filled_text, help="with --start: whose data the execution holds")
    parser.add_argument("--group", type=filled_text, help="with --start: group of the execution, such as a tenant")
    parser.add_argument("--priority", type=int, metavar="N", help="with --start: priority from -100 to 100")
    declare_codec(parser)


async def _send(args: Namespace, session: Session) -> Exit:
    if (args.arg or args.arg_file) and args.start is None:
        raise Invalid("--arg and --arg-file are for the workflow to start: add --start WORKFLOW, or leave them out")
    for option in ("subject", "group", "priority"):
        if getattr(args, option) is not None and args.start is None:
            raise Invalid(f"--{option} is for the workflow to start: add --start WORKFLOW, or leave it out")
    payload, codec = choose_payload(args, session.output), load_codec(args.codec, session.output.warn)
    given = read_arguments(args.arg or (), args.arg_file, session.output.warn)
    async with session.connect(args.url) as server:
        values = Values(server.store.ask, args.namespace, codec, args.subject)
        written = await (await values.for_receiver(args.execution, args.subject)).write_packed(payload)
        call = c.Send(
            namespace=args.namespace,
            execution_id=args.execution,
            chain=args.chain,
            message_id=secrets.token_hex(16) if args.id is None else args.id,
            name=args.name,
            key=args.key,
            payload=written.json,
            types=written.types,
            start=None if args.start is None else await _plan_start(args, given, values),
        )
        sent = await ask_with_notes(server.store, call)
    session.output.value(
        {"message_id": call.message_id, "inbox_seq": sent.inbox_seq, "resumed": sent.resumed},
        call.message_id,
        label="message ID",
    )
    session.output.note(
        "the execution was waiting for this message and resumes" if sent.resumed else "the message is in the inbox"
    )
    return Exit.COMPLETED


def choose_payload(args: Namespace, output: Output) -> Packed:
    """Return the payload from PAYLOAD or its file. Raises Invalid."""
    if args.payload_file is None:
        return Packed(NULL) if args.payload is None else read_word(args.payload, output.warn)
    if args.payload is not None:
        raise Invalid("--payload-file is the payload: pass either that or PAYLOAD, not both")
    return Packed(read_file(args.payload_file))


async def _plan_start(args: Namespace, given: Packed, values: Values) -> c.StartIfAbsent:
    """Return how to start the receiver if it doesn't exist."""
    ref, input = workflow_ref(args.start), await values.write_packed(given)
    return c.StartIfAbsent(
        workflow=ref.name,
        code_version=ref.version,
        queue=args.queue,
        input=input.json,
        types=input.types,
        subject=args.subject,
        group=args.group,
        priority=args.priority,
    )


def _declare_cancel(parser: ArgumentParser) -> None:
    declare_execution(parser)
    _declare_reason(parser)
    parser.add_argument(
        "--deadline", type=duration, metavar="DURATION", help="terminate it after this time (default: 10m)"
    )
    _declare_chain(parser)


async def _cancel(args: Namespace, session: Session) -> Exit:
    call = c.Cancel(
        namespace=args.namespace,
        execution_id=args.execution,
        chain=args.chain,
        reason=args.reason,
        deadline_ms=args.deadline,
        batch_id=secrets.token_hex(16),
    )
    async with session.connect(args.url) as server:
        asked = await server.store.ask(call)
    session.output.value(asked, asked.status)
    if asked.cancel_seq is not None:
        session.output.note(f"cancel requested at event {asked.cancel_seq}; the workflow may still run cleanup code")
        session.output.hint(session.output.commands.format("result", args.execution), "waits for the execution to end")
    return Exit.COMPLETED


def _declare_terminate(parser: ArgumentParser) -> None:
    declare_execution(parser)
    _declare_reason(parser)
    declare_incarnation(parser)


async def _terminate(args: Namespace, session: Session) -> Exit:
    call = c.Terminate(
        namespace=args.namespace,
        execution_id=args.execution,
        incarnation=args.incarnation,
        reason=args.reason,
        batch_id=secrets.token_hex(16),
    )
    async with session.connect(args.url) as server:
        return _report_ended(session, await server.store.ask(call))


def _declare_fail(parser: ArgumentParser) -> None:
    declare_execution(parser)
    parser.add_argument(
        "--message", default="failed by an operator", help="error message (default: failed by an operator)"
    )
    parser.add_argument("--type", default="Failed", help="error type (default: Failed)")
    declare_incarnation(parser)


async def _fail(args: Namespace, session: Session) -> Exit:
    failure = {"type": args.type, "message": args.message, "details": None, "traceback": ""}
    call = c.Fail(
        namespace=args.namespace,
        execution_id=args.execution,
        incarnation=args.incarnation,
        failure=RawJson.of(failure),
        batch_id=secrets.token_hex(16),
    )
    async with session.connect(args.url) as server:
        return _report_ended(session, await server.store.ask(call))


def _report_ended(session: Session, ended: c.Ended) -> Exit:
    session.output.value(ended, ended.status)
    session.output.note(
        f"ended at event {ended.seq}; "
        f"late writes from its previous worker will be rejected (token {ended.token.display})"
    )
    return Exit.COMPLETED


# --- evict ------------------------------------------------------------------------------------------------------------


def _declare_evict(parser: ArgumentParser) -> None:
    declare_execution(parser)
    _declare_reason(parser)
    parser.add_argument(
        "--token", type=read_token, metavar="TOKEN", help="only if this is the current token, such as 1.7"
    )
    declare_incarnation(parser)


async def _evict(args: Namespace, session: Session) -> Exit:
    async with session.connect(args.url) as server:
        seen = await server.store.ask(c.ReadHead(namespace=args.namespace, execution_id=args.execution))
        call = c.Evict(
            namespace=args.namespace,
            execution_id=args.execution,
            incarnation=seen.incarnation if args.incarnation == ANY else args.incarnation,
            token=seen.token if args.token is None else args.token,
            reason=args.reason,
        )
        released = await server.store.ask(call)
    session.output.value(released, released.token.display)
    session.output.note(f"runnable; late writes from {seen.owner} will be rejected (token {released.token.display})")
    return Exit.COMPLETED


def read_token(text: str) -> Token:
    """Read a token in its display form `epoch.counter`, or as the number that JSON output has."""
    epoch, dot, counter = text.partition(".")
    return Token.parse(str((int(epoch) << 32) | int(counter))) if dot else Token.parse(text)


# --- note, delete -----------------------------------------------------------------------------------------------------


def _declare_note(parser: ArgumentParser) -> None:
    declare_execution(parser)
    parser.add_argument("note", metavar="TEXT", nargs="?", help="text of the note; leave it out to remove the note")
    declare_incarnation(parser)


async def _note(args: Namespace, session: Session) -> Exit:
    call = c.SetNote(
        namespace=args.namespace, execution_id=args.execution, incarnation=args.incarnation, note=args.note
    )
    async with session.connect(args.url) as server:
        head = await server.store.ask(call)
    session.output.value(head, head.note or "removed")
    return Exit.COMPLETED


def _declare_delete(parser: ArgumentParser) -> None:
    declare_execution(parser)
    parser.add_argument("--archived", action="store_true", help="only if its whole event log is archived")
    parser.add_argument("--dry-run", action="store_true", help="only check whether it can be deleted")
    declare_incarnation(parser)


async def _delete(args: Namespace, session: Session) -> Exit:
    call = c.Delete(
        namespace=args.namespace,
        execution_id=args.execution,
        incarnation=args.incarnation,
        archived=args.archived,
        dry_run=args.dry_run,
    )
    async with session.connect(args.url) as server:
        erased = await server.store.ask(call)
    session.output.value(erased, "can be deleted" if args.dry_run else "deleted")
    session.output.note(f"its final status was {erased.final_status}; Loom keeps the ID and the status")
    return Exit.COMPLETED


# --- shared arguments -------------------------------------------------------------------------------------------------


def _number_or_any(kind: type[DecimalString]) -> Callable[[str], DecimalString | str]:
    """Return a reader of an argument that is such a number, or `*` for any."""

    def read(text: str) -> DecimalString | str:
        return text if text == ANY else kind.parse(text)

    read.__name__ = kind.__name__.lower()
    return read


def declare_incarnation(parser: ArgumentParser) -> None:
    """Add --incarnation."""
    kind = _number_or_any(Incarnation)
    parser.add_argument("--incarnation", type=kind, default=ANY, help="only if this is the ID's current incarnation")


def _declare_chain(parser: ArgumentParser) -> None:
    parser.add_argument(
        "--chain", type=_number_or_any(Chain), default=ANY, help="only if this is the ID's current chain"
    )


def _declare_reason(parser: ArgumentParser) -> None:
    parser.add_argument("--reason", help="reason to record in the event log")


COMMANDS = (
    Command("start", "start an execution of a workflow", _declare_start, _start),
    Command("send", "send a message to an execution", _declare_send, _send),
    Command("cancel", "ask an execution to stop, and let it clean up", _declare_cancel, _cancel),
    Command("terminate", "end an execution immediately, without cleanup", _declare_terminate, _terminate),
    Command("fail", "end an execution as failed", _declare_fail, _fail),
    Command("evict", "take a running execution away from its worker", _declare_evict, _evict),
    Command("note", "add a note to an execution", _declare_note, _note),
    Command("delete", "delete the event log of an execution that has ended", _declare_delete, _delete),
)
