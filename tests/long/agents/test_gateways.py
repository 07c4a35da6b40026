"""Gateways such as OpenRouter send the status 200 first, and only then learn that the model has failed."""
# ruff: noqa: D103 - tests are named by what they check

import pytest

from loom.agents import gateways
from tests.fixtures.doubles.mock_provider import Fail, MockProvider, Say
from tests.fixtures.mutants.rewriting import rewrite_in_place
from tests.fixtures.sdk.agent_runs import read_spent, start_agent, until_end
from tests.fixtures.sdk.virtually import virtually
from tests.long.agents.table import ADAPTERS, FURTHER, AgentSpec, build

CHAT = ["pydantic-ai-chat", "openai-agents-chat", "langchain-openai", "plain-chat"]
WITH_SEAM = [each for each in (*ADAPTERS, *FURTHER) if not each.endswith(("gemini", "bedrock"))]
TALK = AgentSpec("talk", "Answer.")
TOKENS = (1_000_000, "tokens")


def break_off(reason, **members):
    choice = {"index": 0, "message": {"role": "assistant", "content": "Do"}, "finish_reason": reason, **members}
    return lambda asked: Say("Do not go") if asked.repeats else Say("Do", members={"choices": [choice]})


@pytest.mark.parametrize("stream", [False, True])
@pytest.mark.parametrize(
    "script",
    [break_off("error"), break_off("error", error={"code": 400}), break_off("insufficient_system_resource")],
    ids=["error", "with the code of a refusal", "of DeepSeek"],
)
@pytest.mark.parametrize("adapter", CHAT)
@virtually
async def test_half_an_answer_is_retried_and_billed(env, adapter, script, stream):
    with MockProvider(script) as provider:
        await start_agent(env, build(adapter, TALK, provider.url, stream=stream), budget=TOKENS)

        assert await until_end(env) == "Do not go"
    assert (await env.kinds("agent")).count("STEP_RETRIED") == 1
    assert await read_spent(env) >= provider.tokens


@pytest.mark.parametrize("adapter", CHAT)
@virtually
async def test_an_answer_that_reaches_its_limit_is_no_error(env, adapter):
    with MockProvider(break_off("length")) as provider:
        await start_agent(env, build(adapter, TALK, provider.url))

        assert await until_end(env) == "Do"


@pytest.mark.parametrize(
    ("error", "is_retried", "is_free"),
    [
        ({"code": 429}, True, True),
        ({"code": "502"}, True, False),
        ({"code": 402}, False, True),
        ({"code": "insufficient_quota"}, False, True),
        ({"type": "overloaded_error"}, True, True),
        ({"type": "invalid_request_error"}, False, True),
        ({}, True, False),
    ],
    ids=str,
)
@pytest.mark.parametrize("stream", [False, True])
@pytest.mark.parametrize("adapter", WITH_SEAM)
@virtually
async def test_a_response_with_only_an_error_counts_as_its_status(env, adapter, error, is_retried, is_free, stream):
    with MockProvider(lambda asked: Say("done") if asked.repeats else Fail(200, error=error)) as provider:
        await start_agent(env, build(adapter, TALK, provider.url, stream=stream), budget=TOKENS)
        end = await until_end(env)

    assert end == "done" if is_retried else "failed" in end
    assert len(provider.requests) == 1 + is_retried
    assert (await read_spent(env) == provider.tokens) == is_free


@pytest.mark.parametrize(
    ("function", "old", "new", "test", "arguments"),
    [
        (
            gateways._locate_break,
            "in _BROKEN_OFF",
            "in ()",
            test_half_an_answer_is_retried_and_billed,
            (break_off("error"), False),
        ),
        (
            gateways._read_status,
            "return int(code)",
            "pass",
            test_a_response_with_only_an_error_counts_as_its_status,
            ({"code": 402}, False, True, False),
        ),
    ],
)
def test_each_guard_is_needed(function, old, new, test, arguments):
    with rewrite_in_place(function, old, new), pytest.raises(AssertionError):
        test("plain-chat", *arguments)
