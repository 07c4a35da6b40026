"""`@loom.step(raises=...)`: a worker's workflow catches the same errors as a test that calls the function."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import dataclasses
import enum
import zlib
from decimal import Decimal
from types import SimpleNamespace

import asyncpg
import pytest

import loom
from tests.fixtures.sdk.scenes import scene


class Brand(enum.Enum):
    VISA = "visa"


class PaymentError(LookupError):
    pass


class CardDeclined(PaymentError):
    def __init__(self, name, missing, *, brand: Brand):
        super().__init__("the card was declined", missing)
        self.name, self.missing, self.brand = name, missing, brand


@dataclasses.dataclass
class SoldOut(Exception):
    message: list[str]


ERRORS = {
    "subclass": lambda: CardDeclined("Ada", Decimal("1.10"), brand=Brand.VISA),
    "dataclass": lambda: SoldOut(["tea"]),
    "bug": lambda: KeyError("tea"),
    "slots": lambda: FileNotFoundError(2, "no such file", "invoice.pdf"),
}
ledger = []


@pytest.fixture(autouse=True)
def _clear():
    ledger.clear()


@loom.step(raises=[PaymentError, SoldOut, KeyError, OSError])
async def charge(kind):
    ledger.append("attempt")
    raise ERRORS[kind]()


@loom.step
async def refund():
    ledger.append("refund")


def make_order(step):
    @loom.workflow(strict=True)
    async def order(ctx, kind):
        try:
            await step(kind)
        except (CardDeclined, SoldOut, KeyError, FileNotFoundError) as error:
            names = {*vars(ERRORS[kind]()), "args", "errno", "filename"}
            seen = [type(error).__name__, str(error), *(repr(getattr(error, each, None)) for each in sorted(names))]
        except loom.StepFailed as error:
            seen = ["plain", error.type_name]
        if ctx:
            await ctx.sleep(60)
        return seen

    return order


CODEC = SimpleNamespace(encode=zlib.compress, decode=zlib.decompress)


@pytest.mark.parametrize("queue", [None, "bank"])
@pytest.mark.parametrize("kind", ERRORS)
@scene(codec=CODEC)
async def test_error_arrives_as_in_a_direct_call(env, kind, queue):
    order = make_order(step := charge.options(queue=queue))
    env.work(order, *([step] if queue else []), warm=None)

    seen = await (await env.client.start(order, kind)).result()

    assert ledger == ["attempt"]
    assert seen == await order(None, kind)
    assert '"Ada"' not in repr(env.memory.rows.log).replace('CardDeclined(\\\\"Ada', "")


@pytest.mark.parametrize("kind", ERRORS)
@scene
async def test_uncaught_error_fails_without_a_doubt_and_reaches_parent_and_client(env, kind):
    @loom.workflow(strict=True)
    async def child(ctx):
        await charge.options(undo=refund)(kind)

    @loom.workflow
    async def parent(ctx):
        try:
            await ctx.run_child(child)
        except loom.ChildFailed as error:
            ledger.append((error.type_name, error.original_type_name))
            raise

    env.work(parent, child, warm=None)
    with pytest.raises(loom.ExecutionFailed) as failed:
        await (await env.client.start(parent)).result()

    error = ERRORS[kind]()
    name = type(error).__name__
    assert ledger == ["attempt", ("StepFailed", name)]
    assert (failed.value.type_name, failed.value.original_type_name) == ("ChildFailed", name)
    assert failed.value.message == f"child: StepFailed: charge: {name}: {error}"
    assert '"in_doubt":true' not in repr(env.memory.rows.log)


@scene
async def test_error_is_also_a_step_failed(env):
    @loom.workflow
    async def order(ctx):
        try:
            await charge("bug")
        except loom.StepFailed as error:
            return [error.name, error.type_name, error.message]

    env.work(order)

    assert await (await env.client.start(order)).result() == ["charge", "KeyError", "'tea'"]


@pytest.mark.parametrize("declares", [(False, True), (True, False)])
@scene
async def test_error_stays_plain_unless_both_log_and_code_declare_it(env, declares):
    old, new = (make_order(charge if each else loom.step(retry=None)(charge.plain)) for each in declares)
    worker = env.work(old)
    execution = await env.client.start(old, "subclass")
    await env.until(execution.id, "parked")
    await env.stop(worker)

    env.work(new)

    assert await execution.result() == ["plain", "CardDeclined"]


@scene
async def test_namesakes_stay_apart_and_lost_attributes_are_named(env, caplog):
    first, second = (type("Refusal", (Exception,), {"__module__": each}) for each in ("bank", "carrier"))

    @loom.step(raises=[first, second])
    async def ship():
        error = second()
        error.response, error.page, error.brand, error.status = object(), "x" * 5_000, Brand.VISA, 402
        raise error

    @loom.workflow
    async def order(ctx):
        try:
            await ship()
        except second as error:
            return error.status

    env.work(order)

    assert await (await env.client.start(order)).result() == 402
    assert "Refusal reaches the workflow without `response`, `page`, `brand`" in caplog.text


@scene
async def test_lost_attribute_blocks_and_the_step_can_be_fixed(env):
    """The class has a default, which the workflow must not get in its place."""

    @loom.step(raises=[asyncpg.UniqueViolationError])
    async def insert():
        error = asyncpg.UniqueViolationError("taken")
        error.detail = "fixed" if ledger else object()
        raise error

    @loom.workflow
    async def order(ctx):
        try:
            await insert()
        except asyncpg.UniqueViolationError as error:
            return error.detail

    env.work(order)
    execution = await env.client.start(order)
    assert "can't store `detail`" in (await env.until(execution.id, "blocked")).waits[0].operator.reason

    ledger.append("deploy")
    await env.client.resume(execution.id)

    assert await execution.result() == "fixed"


@dataclasses.dataclass(frozen=True)
class Frozen(Exception):
    pass


@pytest.mark.parametrize("cls", [Frozen, Exception, KeyboardInterrupt, ExceptionGroup, loom.StepFailed, "SoldOut"])
def test_class_that_can_not_be_combined_is_refused_at_the_definition(cls):
    with pytest.raises(TypeError, match="`raises` "):
        loom.step(raises=[cls])(charge.plain)
