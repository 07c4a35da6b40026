"""Stored data doesn't depend on the order in today's source: a value keeps its meaning, or the execution blocks."""
# ruff: noqa: D103 - the names say what is shown

import asyncio
import json
from dataclasses import replace
from enum import IntEnum

import pytest

import loom
from loom.client.outgoing import Outgoing
from loom.client.values.converter import Converter
from loom.client.values.storage import INLINE_BYTES, Values
from loom.errors import UnsupportedValue
from loom.kernel.model.replay_rules import REPLAY
from loom.outbox.table import Entry
from tests.fixtures.doubles.buckets import MemoryBucket
from tests.fixtures.sdk.deploys import deploy, is_block, load, run_until_idle
from tests.fixtures.sdk.scenes import scene
from tests.fixtures.sdk.values import Reversed, read_end

PAID = {"source": "A", "target": "B"}
SWAPPED = "`source` may reach the wrong parameter: restore the old parameters"


def make_main(parameters, options=""):
    return load(f"""
        @loom.workflow({options})
        async def main(ctx, {parameters}):
            given = dict(locals(), ctx=None)
            await ctx.sleep(3600)
            return {{name: value for name, value in given.items() if value is not None}}
    """)


# The arguments of workflows.


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(
    ("before", "call", "after", "expected"),
    [
        ("source, target", "source='A', target='B'", "target, source", PAID),
        ("source, target", "'A', 'B'", "target, source", SWAPPED),
        ("source, target", "'A', target='B'", "target, source", SWAPPED),
        ("id, new_user=False", "1, new_user=True", "id, plan=None, new_user=False", {"id": 1, "new_user": True}),
        ("id, new_user=False", "1, True", "id, plan=None, new_user=False", {"id": 1, "new_user": True}),
        ("source, target", "'A', 'B'", "payer, payee", SWAPPED),
        ("source, target", "'A', 'B'", "*, source, target", PAID),
        ("source, target", "'A', 'B'", "target, payee", SWAPPED),
        ("source, target=0", "'A'", "bank=0, source=0", SWAPPED),
        ("a, b=0, c=0", "1, c=3", "a, b=0, d=0", "`c` may reach"),
        ("a, b=0, c=0", "1, c=3", "a, c=0, /", {"a": 1, "c": 3}),
        ("a, b=0, c=0", "1, 2", "a, c=0", "`b` may reach"),
        ("a, *, b=0", "1", "b=0", "`a` may reach"),
        ("a, b, c", "1, 2, 3", "a, new=0, renamed=0, c=0", "`b` may reach"),
        ("a, b", "1, 2", "x=0, y=0, a=0, renamed=0", "`b` may reach"),
        ("a, b", "1, 2", "a, new, b", "no stored argument is for `new`"),
        ("a, *rest", "1, 2, 3", "a, new=0, *rest", {"a": 1, "new": 0, "rest": (2, 3)}),
        ("a, b", "1, 2", "*args", "`a` may reach"),
        ("*args", "1, 2", "a, b", "`*args` may reach"),
        ("a, **more", "1, b=2", "b, a, **more", {"a": 1, "b": 2, "more": {}}),
        ("a, b", "1, b=2", "a, **more", {"a": 1, "more": {"b": 2}}),
    ],
)
@scene
async def test_arguments_follow_their_names(env, before, call, after, expected):
    end = await deploy(env, make_main(before), make_main(after), call)

    assert is_block(end, expected) if isinstance(expected, str) else end == expected


async def start(env, main):
    await env.client.start(main.options(id="m"), "A", "B")


async def start_by_message(env, main):
    await env.client.send("m", "hello", start=main, args=("A", "B"))


async def start_debounced(env, main):
    await env.client.start(loom.workflow_ref("main").options(id="m", debounce=60), "C", "D")
    await env.client.start(main.options(id="m", debounce=60), "A", "B")


async def start_as_replacement(env, main):
    await env.client.start(loom.workflow_ref("main").options(id="m"), "C", "D")
    await env.client.start(main.options(id="m", if_exists="replace"), "A", "B")


async def start_by_schedule(env, main):
    await env.client.schedule("m", loom.Every(200), main, "A", "B")


async def start_from_outbox(env, main):
    row = Entry(await make_outgoing(env).build_start(main, ("A", "B"), {}), ()).encode()
    await env.memory.ask(Entry.decode(row).call)


def make_outgoing(env):
    return Outgoing("default", Converter(has_codec=False), Values(env.memory.ask, "default"))


def start_in_workflow(statement):
    async def start(env, main):
        code = load(f"@loom.workflow\nasync def first(ctx):\n    {statement}", main=main)
        await env.client.start(code.first)
        await run_until_idle(env, code.first)

    return start


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(
    "way",
    [
        *(start, start_by_message, start_debounced, start_as_replacement, start_by_schedule, start_from_outbox),
        start_in_workflow("await ctx.run_child(main, 'A', 'B')"),
        start_in_workflow("ctx.continue_as_new('A', 'B', workflow=main)"),
        start_in_workflow("await ctx.send('m', 'hello', start=main, args=('A', 'B'))"),
    ],
)
@scene(codec=Reversed())
async def test_each_kind_of_start_blocks_after_a_swap_until_the_code_fits(env, way):
    await way(env, make_main("source, target").main)

    await run_until_idle(env, make_main("target, source", "on_bug='fail'").main, seconds=300)
    blocked = [head.execution_id async for head in env.client.list() if head.display_status == "blocked"]
    assert blocked
    assert is_block((await env.client.why(blocked[0])).sentence, SWAPPED)

    env.work(make_main("source, fee=None, target=None").main)
    await env.client.resume(blocked[0])
    assert await env.client.result(blocked[0]) == PAID


@scene
async def test_a_schedule_keeps_its_keywords(env):
    await env.client.schedule("m", loom.Every(86400), make_main("source, target").main, **PAID)
    env.work(make_main("target, source").main)
    await asyncio.sleep(86401)

    assert await env.client.result((await anext(env.client.list())).execution_id) == PAID


@pytest.mark.parametrize("new_id", [None, "fork"])
@scene
async def test_a_rerun_keeps_the_names(env, new_id):
    failing = load("@loom.workflow\nasync def main(ctx, source, target): raise loom.Fatal('closed')")
    await env.client.start(failing.main.options(id="m"), **PAID)
    await run_until_idle(env, failing.main)

    await env.client.rerun("m", new_id=new_id)
    env.work(make_main("target, source").main)

    assert await env.client.result(new_id or "m") == PAID


@pytest.mark.exhaustive
@scene(large_values=MemoryBucket())
async def test_arguments_in_a_bucket_keep_their_names(env):
    after = load("@loom.workflow\nasync def main(ctx, target, source): return target")
    execution = await env.client.start(make_main("source, target").main, source="A" * (17 << 20), target="B")
    env.work(after.main)

    assert await execution.result() == "B"


@scene
async def test_without_the_function_a_list_is_positional_and_an_object_is_named(env):
    listed, named = await env.client.start("main", "B", "A"), await env.client.start("main", **PAID)
    env.work(make_main("target, source").main)

    assert await listed.result() == await named.result() == PAID


@scene
async def test_an_older_log_keeps_its_binding(env):
    env.memory.rows.replay_rules = 8

    assert await deploy(env, make_main("target, source"), make_main("source, target"), "target='A', source='B'") == PAID


@pytest.mark.parametrize("size", [1, INLINE_BYTES - 100])
@scene
async def test_names_change_nothing_else_in_a_start(env, size):
    """I3: so a start without names, from an older client, is the same start."""
    outgoing = make_outgoing(env)
    refs = (loom.workflow_ref("main@0"), make_main("source, target").main)

    old, new = [await outgoing.build_start(ref.options(key="k"), ("A" * size, "B"), {}) for ref in refs]

    assert old == replace(new, types=None) != new
    assert await env.memory.ask(old) == await env.memory.ask(new)


@scene
async def test_a_recorded_default_stays_with_its_argument(env):
    """Workers search a note for the word `record`, which a parameter may have, too."""
    source = """
        class Item(BaseModel):
            id: Annotated[int, Field(validate_default=True), AfterValidator(lambda _: next(numbers))] = 0

        @loom.workflow
        async def main(ctx, {}: Item, {}: Item):
            await ctx.sleep(3600)
            return [record.id, other.id]
    """
    numbers = iter(range(1, 100))
    codes = [load(source.format(*names), numbers=numbers) for names in (("record", "other"), ("other", "record"))]

    assert await deploy(env, *codes, "record={}, other={}") == [1, 2]


# The calls of steps and children.


def make_caller(kind, parameters, call):
    step = f"async def pay({parameters}): return locals()"
    definition, statement = {
        "step": (f"@loom.step\n{step}", f"pay({call})"),
        "routed": (f"@loom.step(queue='bank')\n{step}", f"pay({call})"),
        "child": (f"@loom.workflow\nasync def pay(ctx, {parameters}): pass", f"ctx.run_child(pay, {call})"),
    }[kind]
    main = f"async def main(ctx):\n    paid = await {statement}\n    await ctx.sleep(3600)\n    return paid"
    return load(f"{definition}\n@loom.workflow\n{main}")


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("kind", ["step", "child"])
@pytest.mark.parametrize(
    ("before", "after", "fits"),
    [
        (("id, cents", "7, 900"), ("id, cents", "7, cents=900"), True),
        (("id, cents", "cents=900, id=7"), ("id, cents", "7, 900"), True),
        (("id", "7"), ("id", "id=7"), True),
        (("id", "id=7"), ("id", "7"), True),
        (("id, cents", "7, 900"), ("order, amount", "7, 900"), True),
        (("a, b", "a=1, b=2"), ("b, a", "a=1, b=2"), True),
        (("a, b", "1, 2"), ("b, a", "2, 1"), True),
        (("a, b", "1, b=2"), ("a, new=0, b=0", "1, b=2"), True),
        (("a, b", "1, 2"), ("b, a", "1, 2"), False),
        (("a, b", "1, 2"), ("a, new=0, b=0", "1, 2"), False),
        (("a=0, b=0", "1"), ("b=0", "1"), False),
        (("a=0, b=0", "a=1"), ("a=0, b=0", "b=1"), False),
        (("id, cents", "7, 900"), ("id, cents", "7, cents=901"), False),
    ],
)
@scene(codec=Reversed())
async def test_a_replay_compares_a_call_by_name(env, kind, before, after, fits):
    end = await deploy(env, make_caller(kind, *before), make_caller(kind, *after))

    assert not is_block(end) if fits else is_block(end, "different argument")
    assert is_block(end, "restore those, or pass each value under its old name") == (not fits and before[0] != after[0])


@scene
async def test_an_older_log_compares_a_call_as_it_is_written(env):
    env.memory.rows.replay_rules = 8
    codes = [make_caller("step", "id, cents", call) for call in ("7, 900", "7, cents=900")]

    assert is_block(await deploy(env, *codes), "a different argument `cents` at")


@scene
async def test_a_routed_step_follows_the_names_of_its_caller(env):
    caller = make_caller("routed", "source, target", "'A', 'B'").main
    execution = await env.client.start(caller)

    await run_until_idle(env, caller, make_caller("routed", "target, source", "").pay)
    blocked = [head.execution_id async for head in env.client.list() if head.display_status == "blocked"]
    assert [is_block((await env.client.why(id)).sentence, SWAPPED) for id in blocked] == [True]

    env.work(caller, make_caller("routed", "source, fee=0, target=None", "").pay)
    await env.client.resume(blocked[0])
    assert await execution.result() == {**PAID, "fee": 0}


@pytest.mark.parametrize(("call", "expected"), [("'B', 'A'", ["A"]), ("'A', 'B'", [])])
@scene
async def test_an_undo_never_gets_swapped_arguments(env, call, expected):
    source = """
        @loom.step
        async def refund(source): refunds.append(source)

        @loom.step
        async def pay({}): pass

        @loom.workflow
        async def main(ctx):
            await pay.options(undo=refund)({})
            await ctx.sleep(3600)
            raise loom.Fatal("sold out")
    """
    refunds = []
    before = load(source.format("source, target", "'A', 'B'"))
    await env.client.start(before.main.options(id="m"))
    await run_until_idle(env, before.main)

    env.work(load(source.format("target, source", call), refunds=refunds).main)
    await env.until("m", "failed" if expected else "blocked")

    assert refunds == expected


# Enums. `test_names_law.py` has their places inside other values, flags and named tuples.

BEFORE, AFTER = "REJECT REVIEW", "REJECT APPROVE REVIEW"
RENUMBERED = "Verdict has changed since {} was stored: give the old members their old values"


def make_judge(members, expression):
    return load(f"""
        from loom.agents.results import pack_result, unpack_result

        Verdict = IntEnum("Verdict", "{members}", module=__name__)

        class Declined(Exception):
            def __init__(self, verdict: Verdict): self.verdict = verdict

        @loom.step
        async def judge() -> Verdict: return Verdict.REVIEW

        @loom.step(queue="court")
        async def routed() -> Verdict: return Verdict.REVIEW

        @loom.step
        async def tool(): return pack_result(Verdict.REVIEW)

        @loom.step(raises=[Declined])
        async def decline(): raise Declined(Verdict.REVIEW)

        @loom.workflow
        async def child(ctx) -> Verdict: return Verdict.REVIEW

        @loom.workflow(on_bug="fail")
        async def main(ctx, given: Verdict | None = None):
            try:
                verdict = {expression}
            except Exception as error:
                verdict = getattr(error, "verdict", 1)
            await ctx.sleep(3600)
            return Verdict(verdict).name
    """)


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(
    "expression",
    [
        "given",
        "await judge()",
        "await routed()",
        "await ctx.step('unannotated', lambda: Verdict.REVIEW)",
        "await decline()",
        "unpack_result(await tool())",
        "await ctx.run_child(child)",
        "await ctx.receive('verdict', type=Verdict)",
        "(await ctx.receive_many('verdict', type=Verdict))[0]",
        "await ctx.approval('verdict', type=Verdict)",
    ],
)
@pytest.mark.parametrize("is_old_log", [False, True])
@scene(codec=Reversed())
async def test_a_renumbered_member_blocks_until_it_has_its_value_again(env, expression, is_old_log):
    env.memory.rows.replay_rules = 8 if is_old_log else REPLAY
    before = make_judge(BEFORE, expression)
    execution = await env.client.start(before.main, before.Verdict.REVIEW if expression == "given" else None)
    await run_until_idle(env, *before.work)
    await (execution.decide if "approval" in expression else execution.send)("verdict", before.Verdict.REVIEW)

    await run_until_idle(env, *make_judge(AFTER, expression).work, seconds=4000)
    end = await read_end(env, execution)

    if is_old_log:
        assert end == "APPROVE"
        return
    assert is_block(end, RENUMBERED.format("a member"))  # the name is data, which the codec protects
    env.work(*make_judge("REJECT REVIEW APPROVE", expression).work)
    await env.client.resume(execution.id)
    assert await execution.result() == "REVIEW"


@scene
async def test_a_client_refuses_a_renumbered_reply_and_result(env):
    sent, known = IntEnum("Verdict", BEFORE), IntEnum("Verdict", AFTER)

    @loom.workflow
    async def main(ctx):
        await (await ctx.request("verdict")).reply(sent.REVIEW)
        return sent.REVIEW

    env.work(main)
    await env.client.start(main.options(id="m"))

    with pytest.raises(UnsupportedValue, match=RENUMBERED.format("REVIEW = 2")):
        await env.client.ask("m", "verdict", type=known)
    with pytest.raises(UnsupportedValue, match=RENUMBERED.format("REVIEW = 2")):
        await env.client.result("m", type=known)


def test_many_members_of_a_large_enum_make_a_small_note():
    code = IntEnum("Code", [f"C{number}" for number in range(500)])

    packed = Converter(has_codec=False).pack([code.C200, code.C201] * 100, "the codes")

    assert json.loads(packed.json) == [201, 202] * 100
    assert len(packed.types) < 1000
