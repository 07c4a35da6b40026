"""A replay changes nothing: steps get copies, models may gain fields, and logs of earlier rules keep their values."""
# ruff: noqa: D103 - classes and steps are named by what they show

import asyncio
import json
import threading
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from decimal import Decimal
from uuid import UUID, uuid4

import pytest
from pydantic import BaseModel, Field, PrivateAttr, SecretStr, create_model, model_validator

import loom
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.replay_rules import REPLAY
from loom.stores.memory import MemoryEventStore
from loom.testing import Loom, run_virtually
from loom.worker.event_log import owned_log
from tests.fixtures.sdk.values import Reversed, read_end, run

CANARY = "canary-of-a-value"


@loom.step
async def show(*args, **kwargs):
    return repr([*args, *kwargs.values()])


def test_arguments_need_no_json_of_their_own_and_no_codec():
    """They never travel."""
    arguments = [{200: 5, "other": 1}, float("nan"), b"\xff"]

    @loom.workflow
    async def main(ctx):
        shown = await show(*arguments)
        await ctx.sleep(60)
        return [shown, await ctx.step("reveal", lambda key: key.get_secret_value(), SecretStr("k"))]

    assert run(main) == [repr(arguments), "k"]


# Deploys.


def deploy(before, after, *args, rules=REPLAY, codec=None):
    """Run one workflow until it parks, then let the other one get two messages. Return the end."""

    async def scenario():
        async with Loom() as env:
            env.memory.rows.replay_rules = rules
            env.client = loom.Client(env.memory, codec=codec)
            worker = env.work(before, helper, codec=codec)
            execution = await env.client.start(before, *args)
            await env.until(execution.id, "parked")
            await asyncio.sleep(1)
            await env.stop(worker)
            env.work(after, helper, codec=codec)
            for _ in range(2):
                await execution.send("go")
                await asyncio.sleep(1)
            return await read_end(env, execution)

    return run_virtually(scenario)


@loom.workflow
async def helper(ctx, order):
    return order


def make_shop(**fields):
    """Return a workflow that passes a model with these further fields everywhere, before and after it waits."""
    Line = create_model("Line", cents=(int, ...), **fields)  # noqa: N806
    Order = create_model("Order", lines=(list[Line], ...))  # noqa: N806

    async def main(ctx, order):
        await show(order, "first")
        await ctx.emit("placed", order)
        await ctx.send(ctx.execution_id, "copy", order)
        with ctx.unchecked():
            await ctx.start_child(helper, order)
        await ctx.receive("go")
        seen = await show(order.lines[0].model_dump())
        await ctx.receive("go")
        return [seen, repr([order.lines[0].model_dump()])]

    main.__annotations__ = {"order": Order}
    return loom.workflow(main)


ORDER = {"lines": [{"cents": 5}]}


@pytest.mark.parametrize("codec", [None, Reversed()])
def test_a_new_field_with_a_default_blocks_no_waiting_execution(codec):
    """Only the fields that the log knows are compared."""
    seen, last = deploy(make_shop(), make_shop(currency=(str, "EUR")), ORDER, codec=codec)

    assert seen == last == "[{'cents': 5, 'currency': 'EUR'}]"


@pytest.mark.parametrize(
    ("field", "end"), [(0, "at cents: Quote no longer has this field"), (Field(0, alias="cents"), "Quote(amount=5)")]
)
def test_a_renamed_field_does_not_silently_get_its_default(field, end):
    """No step has seen the value, so no digest differs."""

    def make(**fields):
        quote = create_model("Quote", **fields)

        @loom.workflow
        async def main(ctx):
            found = await ctx.step("quote", lambda: quote(cents=5), type=quote)
            await ctx.receive("go")
            await ctx.receive("go")
            return repr(found)

        return main

    assert end in deploy(make(cents=(int, 0)), make(amount=(int, field)))


def test_a_new_required_field_is_named_as_the_cause():
    """The workflow function never begins, so it also makes none of the calls in the log."""
    reason = deploy(make_shop(), make_shop(currency=(str, ...)), ORDER)

    assert "the argument order of main doesn't fit its annotation" in reason
    assert "lines.0.currency Field required" in reason


@pytest.mark.parametrize("given", [{}, {"id": ""}, {"id": None}])
def test_an_id_that_a_validator_fills_in_keeps_its_first_value(given):
    """No factory shows that it is random."""

    @dataclass
    class Parcel:
        id: str | None = ""

        def __post_init__(self):
            self.id = self.id or uuid4().hex

    @loom.workflow
    async def main(ctx, parcel: Parcel):
        first = await ctx.step("read", lambda: parcel.id)
        await ctx.receive("go")
        await ctx.receive("go")
        return first == parcel.id != ""

    assert deploy(main, main, given) is True


def test_a_changed_default_is_noticed():
    """The first step has run with euros."""
    reason = deploy(make_shop(currency=(str, "EUR")), make_shop(currency=(str, "USD")), ORDER)

    assert "step 0/show/0 with a different argument `args[0]`" in reason


@pytest.mark.parametrize("page", [1_000, 2])
@pytest.mark.parametrize("is_new", [False, True])
def test_a_default_from_a_factory_keeps_its_first_value(is_new, page, monkeypatch):
    """If the field is new, its value is recorded many events after the input."""
    monkeypatch.setattr(owned_log, "PAGE", page)
    monkeypatch.setattr(owned_log, "_decode_log", lambda text: ())
    id = (UUID, Field(default_factory=uuid4))

    seen, last = deploy(make_shop() if is_new else make_shop(id=id), make_shop(id=id), ORDER, codec=Reversed())

    assert "UUID" in seen
    assert seen == last


def test_defaults_are_kept_for_messages_steps_and_children_with_what_validators_derive():
    """None of them has the fields in its JSON."""

    class Ticket(BaseModel):
        id: UUID = Field(default_factory=uuid4)
        slug: str = ""
        _lock: object = PrivateAttr(default_factory=threading.Lock)

        @model_validator(mode="after")
        def derive(self):
            self.slug = self.slug or self.id.hex
            return self

    @dataclass
    class Stamp:
        at: datetime = field(default_factory=lambda: datetime.now(UTC))

    seen = []

    @loom.workflow
    async def main(ctx):
        await ctx.send(ctx.execution_id, "ticket", {})
        made = [
            await ctx.receive("ticket", type=Ticket),
            await ctx.step("stamp", lambda: {"a": {}}, type=dict[str, Stamp]),
            await ctx.run_child(loom.workflow_ref("helper", type=Ticket), {}),
        ]
        for _ in range(2):
            seen.append(repr(made))
            await ctx.receive("go")

    assert deploy(main, main) is None
    assert len(seen) > 2
    assert len(set(seen)) == 1


@pytest.mark.parametrize(
    ("args", "kwargs", "named"),
    [(("a", 2), {"memo": ""}, "`cents`"), (("b", 1), {"memo": "x"}, "`account` and `memo`"), (("a", 1), {}, "`memo`")],
)
def test_a_replay_names_the_arguments_that_differ(args, kwargs, named):
    """The log has no arguments, only a short digest of each."""

    @loom.step
    async def charge(account, cents, memo=""):
        pass

    def make(*args, **kwargs):
        @loom.workflow
        async def main(ctx):
            await charge(*args, **kwargs)
            await ctx.receive("go")

        return main

    assert f"with a different argument {named}" in deploy(make("a", 1, memo=""), make(*args, **kwargs))


# Logs of earlier rules.


def test_earlier_rules_keep_their_conversions():
    """Their logs have digests of such values, so a correction would block them."""

    class Refund(BaseModel):
        amount_cents: int = Field(0, alias="amountCents")

    @loom.workflow
    async def main(ctx, refund: Refund):
        price = await ctx.step("price", lambda: Decimal(10))
        await ctx.receive("go")
        await ctx.receive("go")
        return [refund.amount_cents, price * 3]

    assert deploy(main, main, Refund(amountCents=19), rules=3) == [0, "101010"]
    assert deploy(main, main, Refund(amountCents=19)) == [19, Decimal(30)]


@pytest.mark.parametrize("rules", [3, REPLAY])
@pytest.mark.parametrize("codec", [None, Reversed()])
@pytest.mark.parametrize(
    "payload",
    [
        {"body": {"loom.coded": "aGk="}},
        {"body": {"loom.value": "a" * 64, "bytes": 3}},
        {"loom.value": "a" * 64, "bytes": 3},
    ],
)
def test_data_that_looks_like_a_marker_stays_data(payload, codec, rules):
    """Earlier releases and curl send it without an escape."""

    @loom.workflow
    async def main(ctx):
        return json.dumps(await ctx.receive("mail"))

    async def scenario():
        async with Loom() as env:
            env.memory.rows.replay_rules = rules
            env.work(main, codec=codec)
            execution = await loom.Client(env.memory, codec=codec).start(main)
            message = {"name": "mail", "payload": RawJson.of(payload), "message_id": "1"}
            await env.memory.ask(c.Send(namespace="default", execution_id=execution.id, chain="*", **message))
            return await execution.result(timeout=100)

    assert json.loads(run_virtually(scenario)) == payload


# Codecs.


class Declined(Exception):
    details = {"card": CANARY}  # noqa: RUF012


@loom.step(retry=loom.Retry(2))
async def talk():
    step = loom.this_step()
    if step.attempt == 1:
        await step.checkpoint.put(CANARY.encode())
    step.report((await step.checkpoint.get()).decode())
    await asyncio.sleep(1)
    raise Declined


@loom.workflow
async def chatty(ctx):
    await ctx.emit("said", CANARY)
    try:
        await talk()
    except loom.StepFailed as error:
        await ctx.sleep(60)
        if error.details == Declined.details:
            raise Declined from None


@pytest.mark.parametrize("codec", [Reversed(), None])
def test_a_codec_covers_emitted_events_reports_checkpoints_and_details(codec):
    """Without a codec the store sees all four, which shows that the search works."""
    calls = []

    async def scenario():
        async with Loom() as env:
            ask = env.memory.ask
            env.memory.ask = lambda call: calls.append(call) or ask(call)
            client = loom.Client(env.memory, codec=codec)
            env.work(chatty, codec=codec)
            execution = await client.start(chatty)
            reported = {value async for update in client.follow(execution.id) for value in update.values}
            emitted = [event.payload async for event in client.events(execution.id) if event.kind == "said"]
            with pytest.raises(loom.ExecutionFailed) as failed:
                await execution.result()
            return reported, emitted, failed.value.details

    assert run_virtually(scenario) == ({CANARY}, [CANARY], Declined.details)
    events = [event for call in calls if isinstance(call, c.Append) for event in call.events]
    others = [replace(call) for call in calls if not isinstance(call, c.Append)]
    leaks = {getattr(each, "kind", type(each).__name__) for each in (*events, *others) if CANARY in repr(each)}
    everywhere = {"said", "STEP_RETRIED", "STEP_FAILED", "EXECUTION_FAILED", "AddReport", "PutTranscript"}
    assert leaks == (set() if codec else everywhere)


@pytest.mark.parametrize("codec", [Reversed(), None])
def test_with_a_codec_a_mismatch_does_not_quote_the_value(codec):
    """The reason for a block is stored readable."""

    @loom.workflow
    async def main(ctx, login: dict[str, int]):
        pass

    reason = run(main, {"password": CANARY}, codec=codec)

    assert "password Input should be a valid integer" in reason
    assert (CANARY in reason) == (codec is None)


def test_a_checkpoint_that_looks_coded_stays_as_it_is():
    """A checkpoint is any bytes."""

    @loom.step
    async def save(data):
        await loom.this_step().checkpoint.put(data)
        return await loom.this_step().checkpoint.get()

    @loom.workflow
    async def main(ctx):
        return [await save(b"loom.coded\nx"), await save(b"loom.plain\nx")]

    assert run(main) == [b"loom.coded\nx", b"loom.plain\nx"]


async def test_a_client_without_a_url_reads_the_environment(monkeypatch):
    """It finds the same Loom as the commands."""
    monkeypatch.setenv("LOOM_URL", "http://127.0.0.1:1")
    monkeypatch.setenv("LOOM_NAMESPACE", "shop")
    opened = []
    monkeypatch.setattr(
        "loom.client.executions.open_store", lambda url: (opened.append(url) or MemoryEventStore(), False)
    )

    assert (loom.Client().namespace, opened) == ("shop", ["http://127.0.0.1:1"])
