"""The same stories on the conveyor and through a run. Users must not be able to tell the two ways apart."""

import asyncio
import inspect
import json
import logging
import re
import sys
import uuid
import zlib
from contextlib import contextmanager, suppress
from dataclasses import fields
from datetime import date
from typing import Annotated, Any
from unittest.mock import patch

import pytest
from pydantic import AfterValidator, BaseModel, Field, FilePath

import loom
from loom import hooks
from loom.errors import LoomError
from loom.flow import Limit
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.testing import Loom, run_virtually
from loom.worker import runner
from loom.worker.conveyor.conveyed_job import ConveyedJob
from loom.worker.conveyor.conveyor import Conveyor
from loom.worker.conveyor.kinds import list_kinds
from tests.fixtures.sdk.process_jobs import in_backlog

_VARYING = re.compile(r"[0-9a-f-]{16,}|0x\w+|line \d+|:\d+|\d+\.\d+|\d{6,}|\d+ ?m?s\b")


class Upload(BaseModel):
    path: FilePath
    tags: list[str] = []


class Ticket(BaseModel):
    id: uuid.UUID = Field(default_factory=uuid.uuid4)


class Connection:
    """An argument that a validator makes, and that has no JSON."""

    def __repr__(self):
        return "Connection()"


class Zipped:
    encode = staticmethod(zlib.compress)
    decode = staticmethod(zlib.decompress)


INPUTS = {
    "plain": (int, 1),
    "moved": (Upload, None),
    "default": (Ticket, {}),
    "misfit": (int, "x"),
    "opaque": (Annotated[int, AfterValidator(lambda _: Connection())], 1),
}
RESULT_TYPES = {"coerced": date, "unfit": int, "model": Ticket, "defaults": Ticket}
RESULTS = {
    "coerced": lambda: "2026-01-02",
    "model": lambda: Ticket(id=uuid.UUID(int=1)),
    "defaults": dict,
    "unfit": lambda: "x",
    "unsupported": object,
    "large": lambda: "x" * 300_000,
    "iterator": lambda: iter([1]),
    "marker": lambda: {"loom.value": "0" * 64},
    "surrogate": lambda: "\ud800\0",
}
WAITS = {"slow": 1.5, "cancelled": 30, "timeout": 30, "stopped": 30, "drained": 5, "terminated": 30, "mailed": 0.6}
ENDS = ("ok", "flaky", "fails", "bug", "fail-on-bug", "handled", "exits", "reports", "checkpoint", *RESULTS)
STORIES = [
    *((kind, given, end) for kind in ("sync", "async") for given in INPUTS for end in ("ok", "flaky", "fails")),
    *((kind, "plain", end) for kind in ("sync", "async") for end in ENDS[3:]),
    *(("async", given, end) for given in ("plain", "moved") for end in WAITS),
    ("async", "misfit", "fail-on-bug"),
    ("async", "plain", "cancels itself"),
]


def clean(text):
    """Return a text without its times, addresses and random ids."""
    return _VARYING.sub("", str(text))


class Story:
    """One job that waits for its worker, and the ledger of all that its user sees."""

    def __init__(self, kind, given, end, folder):
        self.given, self.end, self.ledger, self._keys = given, end, [], []
        annotation, self.value = INPUTS[given]
        if given == "moved":
            (folder / "a.csv").touch()
            self.value = {"path": str(folder / "a.csv"), "tags": []}

        async def in_loop(value):
            self.ledger.append(("task", asyncio.current_task().get_name()))
            if end == "checkpoint":
                await loom.this_step().checkpoint.put(b"x")
            result = self._act(value)
            if end == "cancels itself":
                raise asyncio.CancelledError
            try:
                await asyncio.sleep(WAITS.get(end, 0))
            finally:
                self.ledger.append(("ending", loom.this_step().ending))
            return result

        def in_thread(value):
            if end == "checkpoint":
                asyncio.run(loom.this_step().checkpoint.put(b"x"))
            return self._act(value)

        def handle(error, value):
            self.ledger.append(("handler", error.type_name))

        function = in_loop if kind == "async" else in_thread
        function.__annotations__ = {"value": annotation, "return": RESULT_TYPES.get(end, Any)}
        self.job = loom.job(
            name="work",
            timeout=3 if end == "timeout" else None,
            retry=loom.Retry(2, jitter=False),
            on_bug="fail" if end == "fail-on-bug" else "block",
            on_failure=handle if end == "handled" else None,
        )(function)

    def _act(self, value):
        step = loom.this_step()
        self.ledger.append(("call", clean(repr(value))))
        if self.given == "moved":
            value.tags.append("changed")
            value.path.unlink(missing_ok=True)
        if self.end in ("fails", "handled") or (self.end == "flaky" and step.attempt == 1):
            raise OSError("down")
        if self.end in ("bug", "fail-on-bug"):
            raise KeyError("typo")
        if self.end == "exits":
            sys.exit(3)
        if self.end == "reports":
            step.report(1)
        return RESULTS.get(self.end, lambda: 1)()

    @contextmanager
    def around(self):
        """Add all that the attempt knows of itself to the ledger."""
        step = loom.this_step()
        self._keys.append(step.idempotency_key)
        has = {each.name: getattr(step, each.name) not in (None, False) for each in fields(step)}
        self.ledger.append(("hook", step.name, step.attempt, self._keys.index(self._keys[-1]), has))
        yield

    def on_failure(self, failure):
        """Add a failure to the ledger."""
        self.ledger.append(("failure", failure.kind, type(failure.error).__name__, failure.step))

    async def tell(self, codec):
        """Run the job, and then its rerun. Return their logs, their explanations and the ledger."""
        async with Loom() as env:
            client = loom.Client(env.memory, codec=codec)
            await client.start(loom.workflow_ref("work@0").options(id="a"), self.value)
            worker = env.work(self.job, store=client)
            await asyncio.sleep(0.5)
            if self.end in ("stopped", "drained"):
                worker.stop()
            elif self.end == "cancelled":
                await client.cancel("a")
            elif self.end == "terminated":
                await client.terminate("a")
            elif self.end == "mailed":
                await client.send("a", "note", 1)
            told = [await self._observe(env, client, is_coded=codec is not None)]
            with suppress(LoomError):
                await client.rerun("a", start_at="work" if (await client.get("a")).status == "completed" else None)
                told.append(await self._observe(env, client, is_coded=codec is not None))
            return told, self.ledger

    async def _observe(self, env, client, *, is_coded):
        await asyncio.sleep(90)
        env.memory.noticed.add("a")
        log = (await env.memory.ask(c.ReadEvents(namespace="default", execution_id="a", incarnation="*"))).events
        events = [(each.kind, describe(each, is_coded), each.types) for each in log if each.kind != "EXECUTION_RERUN"]
        if self.given in ("default", "misfit"):  # the claim's STEP_STARTED comes before the defaults and the block
            events = [each for each in events if each[0] != "STEP_STARTED"]
        return events, clean((await client.why("a")).sentence)


def describe(event, is_coded):
    """Return a payload without what only a run can know: the digests of the arguments, and Loom's own frames."""
    form = json.loads(event.payload)
    if isinstance(form, dict):
        for name in ("digest", "arguments", "at", "ran_ms", "retry_at", "traceback", "rerun", "waits"):
            form.pop(name, None)
        form.get("failure", {}).pop("traceback", None)
    return clean(json.dumps(form))[: 60 if is_coded else 300]


def tell(plan, folder, caplog, codec=None, *, has_conveyor):
    """Return all that the user sees of a story, and how many jobs have begun on the conveyor."""
    story = Story(*plan, folder)
    caplog.clear()
    with (
        patch.object(Conveyor, "has_backlog", has_conveyor),
        patch.object(runner, "list_kinds", list_kinds if has_conveyor else lambda *_: {}),
        patch.object(ConveyedJob, "start", autospec=True, side_effect=ConveyedJob.start) as start,
    ):
        hooks.HOOKS.append(story.around)
        hooks.FAILURE_HOOKS.append(story.on_failure)
        try:
            told, ledger = run_virtually(lambda: story.tell(codec))
        finally:
            hooks.HOOKS.remove(story.around)
            hooks.FAILURE_HOOKS.remove(story.on_failure)
    lines = [clean(each.getMessage())[:90] for each in caplog.records if each.levelno >= logging.WARNING]
    return (told, ledger, [line for line in lines if not line.startswith("each retry")]), start.call_count


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("plan", STORIES, ids="-".join)
def test_the_conveyor_and_a_run_tell_the_same_story(plan, tmp_path, caplog):
    """The logs, `loom why`, the calls, the hooks, the keys and the warnings are equal, also in a rerun."""
    of_run, _ = tell(plan, tmp_path, caplog, has_conveyor=False)
    of_conveyor, begun = tell(plan, tmp_path, caplog, has_conveyor=True)

    assert begun == 1
    assert of_conveyor == of_run


@pytest.mark.parametrize("end", ["ok", "model", "flaky", "checkpoint"])
def test_a_codec_changes_nothing(end, tmp_path, caplog):
    """The conveyor reads and writes the same coded values."""
    of_run, _ = tell(("async", "plain", end), tmp_path, caplog, Zipped(), has_conveyor=False)
    of_conveyor, begun = tell(("async", "plain", end), tmp_path, caplog, Zipped(), has_conveyor=True)

    assert begun == 1
    assert of_conveyor == of_run


IN_LANE = {
    "name": "other",
    "retry": loom.Retry(2),
    "timeout": 3,
    "queue": "q",
    "raises": [OSError],
    "process": True,
    "limits": Limit(running=1),
}
IN_RUNS = {
    "heartbeat": 60,
    "rate": loom.Rate("vendor", 1, per=1),
    "reserve": {"usd": 1},
    "label": "text",
    "record_arguments": True,
    "once": True,
    "transaction": None,
}


def send_mail(to):
    """Do nothing."""


def test_each_option_of_a_step_is_decided():
    """A new option must be added to one of the tables, or the conveyor could ignore it."""
    assert {*IN_LANE, *IN_RUNS} == set(list(inspect.signature(loom.step).parameters)[1:])


@pytest.mark.parametrize("option", [*IN_LANE, *(each for each in IN_RUNS if each != "transaction")])
def test_only_supported_options_enter_the_conveyor(option):
    """The others need a write, a wait or a timer before the function is called."""
    options = {"queue": "q", option: (IN_LANE | IN_RUNS)[option]}
    job = in_backlog if option == "process" else loom.job(**options)(send_mail)  # a process must import its job

    assert bool(list_kinds({job.key: job}, "q", 1_000)) is (option in IN_LANE)


@pytest.mark.parametrize("options", [{"timeout": 2.9}, {"queue": "elsewhere"}, {"transaction": lambda: None}])
def test_a_job_that_needs_its_run_from_the_start_stays_out(options):
    """Only a run watches a timeout, routes a step, and keeps a receipt."""
    job = loom.job(**options)(send_mail)

    assert not list_kinds({job.key: job}, "q", 1_000)


def test_each_field_of_a_head_is_decided():
    """For a new field, decide whether it keeps a job from beginning (`can_begin`), or belongs into `build_head`."""
    assert len(fields(Head)) == 64
