"""Starts bind their arguments as Python does, and a wrong way to start a workflow names the right one."""
# ruff: noqa: D103 - workflows and steps are named by what they do

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

import loom
from loom.client.values.converter import Converter
from tests.fixtures.sdk.scenes import scene


def call(function, args, kwargs):
    """Return the values of the parameters, or None if Python refuses the call."""
    try:
        function(None, *args, **kwargs).send(None)
    except StopIteration as end:
        return end.value
    except TypeError:
        return None


@settings(max_examples=400, derandomize=True, deadline=None)
@example(slash=1, star="*", rest="", required=0, count=1, keywords={"memo"})
@given(
    slash=st.integers(0, 4),
    star=st.sampled_from(["*", "*more"]),
    rest=st.sampled_from(["", "**rest"]),
    required=st.integers(0, 2),
    count=st.integers(0, 4),
    keywords=st.sets(st.sampled_from(["cents", "fee", "tip", "memo", "other"]), max_size=2),
)
def test_start_binds_arguments_as_python_does(slash, star, rest, required, count, keywords):
    """An input is a list or an object. So a start may refuse a call that needs both positions and names."""
    parameters = ["ctx", *(name + "=0" * (nth >= required) for nth, name in enumerate(("cents", "fee", "tip")))]
    parameters[slash:slash] = ["/"] * bool(slash)
    exec(f"async def pay({', '.join(parameters)}, {star}, memo='', {rest}): return locals()", made := {})
    pay, converter = loom.workflow(made["pay"]), Converter(has_codec=False)
    args, kwargs = list(range(1, count + 1)), {name: name for name in sorted(keywords)}

    try:
        packed = pay.pack_input(pay.arrange_input(args, kwargs), converter)
        bound = call(pay.function, *converter.unpack_input(pay.function, packed.json.parse(), packed.types))
    except TypeError:
        bound = None

    may_refuse = kwargs and (slash > 1 or count > 3)
    assert bound == call(pay.function, args, kwargs) or (bound is None and may_refuse)


@loom.workflow
async def pay(ctx, /, cents=0, fee=0, *, memo=""):
    return [cents, fee]


@loom.step
async def charge(): ...


@pytest.mark.parametrize(("given", "fix"), [(charge, r"await charge\("), (charge.plain, "with @loom.workflow")])
@scene
async def test_start_of_something_else_names_the_fix(env, given, fix):
    with pytest.raises(TypeError, match=fix):
        await env.client.start(given)


@loom.workflow
async def order(ctx, order_id): ...


@pytest.mark.parametrize(
    "act", [lambda: order("17"), lambda: order(order_id="17"), lambda: loom.workflow(strict=True)(pay.function)(900)]
)
def test_call_of_a_workflow_names_the_fix(act):
    with pytest.raises(TypeError, match=r"called like a function: write `await client\.start\("):
        act()


async def test_call_that_works_by_chance_only_warns_without_strict(caplog):
    with pytest.raises(TypeError, match="called like a function"):
        await pay(900)

    assert await loom.workflow(strict=False)(pay.function)(900) == [0, 0]
    assert "the workflow pay was called like a function" in caplog.text
