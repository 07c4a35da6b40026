"""`make agents`: the agents of docs/agents.md survive crashes and replay alike under ten hash seeds.

They are not part of `make test`, because the frameworks bring dozens of packages, and each process needs seconds to
import them.
"""

import os
import pickle
import subprocess
import sys
from collections.abc import Callable
from typing import Any

import pytest
from agents import Model, ModelProvider, ModelResponse, Usage
from openai.types.responses import ResponseFunctionToolCall, ResponseOutputMessage, ResponseOutputText

from loom.agents.openai import LoomModelProvider
from loom.testing import Loom, run_virtually
from loom.worker.driving import attempts
from loom.worker.registry import Workflow
from tests.fixtures.sdk.agent_programs import make_model, read_workflow
from tests.fixtures.sdk.programs import Effects, FaultyStore, Playback, Recording, check_paid_once, check_same_replay

HASH_SEEDS = 10


class ScriptedModel(Model):
    """A model that books a train, and then repeats the tool's result."""

    async def get_response(self, system_instructions: Any, input: Any, *args: Any, **kwargs: Any) -> ModelResponse:
        """Return a tool call or, if the conversation has its result, a text."""
        results = [item["output"] for item in input if isinstance(item, dict) and "output" in item]
        call = ResponseFunctionToolCall(
            arguments='{"city": "Rome"}', call_id="book_train", name="book_train", type="function_call"
        )
        text = ResponseOutputText(text=", ".join(results), type="output_text", annotations=[])
        message = ResponseOutputMessage(
            id="answer", role="assistant", status="completed", type="message", content=[text]
        )
        return ModelResponse(output=[message if results else call], usage=Usage(), response_id=None)

    def stream_response(self, *args: Any, **kwargs: Any) -> Any:
        """Refuse to stream."""
        raise NotImplementedError


class ScriptedModels(ModelProvider):
    """Has one model under every name."""

    def get_model(self, model_name: str | None) -> Model:
        """Return the scripted model."""
        return ScriptedModel()


CALLS = (("check_weather", {"city": "Rome"}), ("book_train", {"city": "Rome"}))
MODELS = LoomModelProvider(ScriptedModels())
PROGRAMS: dict[str, Callable[[], Workflow[..., Any]]] = {
    "PydanticAI": lambda: read_workflow("PydanticAI", '"openai:gpt-5"', make_model(*CALLS)),
    "OpenAI": lambda: read_workflow("OpenAI Agents SDK", "LoomModelProvider()", MODELS),
    "LangGraph": lambda: read_workflow("LangGraph"),
}


async def play(travel: Workflow[..., Any], at: int = 0) -> Playback:
    """Run the agent with a crash before the write number `at`, and approve its booking."""
    effects, run_attempt = Effects(seed=1), attempts.run_attempt

    async def count(step: Any, args: Any, kwargs: Any, view: Any, submit: Any) -> Any:
        effects.ran[view.idempotency_key] += 1
        return await run_attempt(step, args, kwargs, view, submit)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(attempts, "run_attempt", count)
        async with Loom() as env:
            store = FaultyStore(env.memory, at, "fail")
            worker = env.work(travel, store=store, ttl_ms=400, idle_ms=200)
            execution = await env.client.start(travel.options(id="drawn"), "somewhere sunny")
            await env.until("drawn", "parked")
            await execution.send("approval", True, key="book_train")
            result = await execution.result(timeout=60)
            await env.stop(worker)
            return Playback(await env.client.get("drawn"), result, list(env.memory.rows.log[1]), effects, store)


@pytest.mark.parametrize("framework", PROGRAMS)
def test_agents_survive_a_crash_before_any_write_and_ask_nothing_twice(framework: str) -> None:
    """I53: another worker continues the agent."""
    travel = PROGRAMS[framework]()
    for write in range(run_virtually(lambda: play(travel)).store.writes + 1):
        played = run_virtually(lambda write=write: play(travel, write))

        assert played.result.endswith("your train to Rome is booked")
        check_same_replay(travel, played)
        check_paid_once(played)


def test_agents_replay_alike_under_other_hash_seeds() -> None:
    """Loop rule 7: the next owner is another process, whose sets of strings have another order."""
    played = {name: run_virtually(lambda make=make: play(make())) for name, make in PROGRAMS.items()}
    logs = pickle.dumps({name: Recording(each.head, each.result, each.log) for name, each in played.items()})

    for seed in range(HASH_SEEDS):
        environ = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path), "PYTHONHASHSEED": str(seed)}
        words = [sys.executable, "-c", f"import {__name__} as it; it.replay_standard_input()"]
        child = subprocess.run(words, input=logs, env=environ, capture_output=True, check=False)
        assert child.returncode == 0, child.stderr.decode()


def replay_standard_input() -> None:
    """Replay the logs that another process has written."""
    for name, played in pickle.load(sys.stdin.buffer).items():
        check_same_replay(PROGRAMS[name](), played)
