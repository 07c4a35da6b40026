"""Makes the runs of PydanticAI agents durable. It needs the extra `pydantic-ai`."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from loom.client.following import StepUpdate
from loom.clock import Duration
from loom.errors import MessageTimeout
from loom.worker.context import Context, current_context
from loom.worker.step_calls.variables import workflow_only
from loom.worker.this_step import this_step

try:
    from pydantic_ai._utils import disable_threads, override_now_utc  # made for engines like this one, but not exported
    from pydantic_ai.agent import AgentRunResult
    from pydantic_ai.capabilities import WrapRunHandler
    from pydantic_ai.durable_exec import (
        JSON_CODEC,
        BaseDurabilityCapability,
        DurabilityEngineSpec,
        JournalCallableOperationBackend,
        RoleBasedOperationConfig,
        conversation_id_from_run_id,
    )
    from pydantic_ai.messages import (
        ModelMessage,
        ModelResponse,
        PartDeltaEvent,
        PartStartEvent,
        TextPart,
        TextPartDelta,
        ToolCallPart,
    )
    from pydantic_ai.models import Model, ModelRequestParameters
    from pydantic_ai.models.wrapper import WrapperModel
    from pydantic_ai.settings import ModelSettings
    from pydantic_ai.tools import AgentDepsT, DeferredToolRequests, DeferredToolResults, RunContext, ToolDenied

    from loom.agents.pydantic_ai_steps import Steps
except ImportError as error:
    raise ImportError(
        f"loom.agents.pydantic_ai needs PydanticAI ({error}): install pydantic-ai-slim 2.82 or a later 2.x"
    ) from error


class LoomDurability(BaseDurabilityCapability[AgentDepsT]):
    """Records what an agent does in a workflow function. Elsewhere the agent runs as usual.

        agent = Agent("openai:gpt-5", name="travel", capabilities=[LoomDurability()])

        @loom.workflow
        async def travel(ctx: loom.Context, wish: str) -> str:
            return (await agent.run(wish)).output

    Each model request and each tool call is a step. Only its response is recorded. If a tool needs approval, the
    workflow adds an event `approval_requested` with the call's `key`, `tool` and `args`, and waits for a message
    `approval` with that key: true, false, or `{"deny": "a reason for the model"}`.

    A tool that is a step can't change the data in `deps`, because a replay would lose the change. That blocks the
    execution. What it adds to `usage` is recorded.

    - `stream`: report the model's text while it is written, for readers with `client.follow`
    - `models`: further models by name, which a run can choose: `agent.run(wish, model="small")`
    - `name`: the beginning of the steps' names, by default the agent's name
    - `approvals`: ask with `ctx.approval` instead, under the tool's name. People answer with `loom decide`
    - `approvers`, `approval_timeout`: its `by` and `timeout`; each implies `approvals`. A timeout denies the call

    PydanticAI raises its UserError if the agent has no name, or if you pass further tools to a single run.
    """

    engine_spec = DurabilityEngineSpec(
        engine_name="Loom",
        durable_unit_noun="step",
        durable_container_noun="workflow",
        codec=JSON_CODEC,
        toolset_lifecycles={"function": "enter-never", "mcp": "enter-never", "dynamic": "enter-never"},
        unsupported_runtime_toolset_kinds=frozenset({"function", "mcp", "dynamic"}),
        thread_wakeable_loop=False,
    )

    def __init__(
        self,
        *,
        stream: bool = False,
        models: Mapping[str, Model] | None = None,
        name: str | None = None,
        approvals: bool = False,
        approvers: Sequence[str] | None = None,
        approval_timeout: Duration | None = None,
    ) -> None:
        super().__init__(models=models, name=name)
        self._stream = stream
        self._uses_approvals = approvals or approvers is not None or approval_timeout is not None
        self._approvers = approvers
        self._approval_timeout = approval_timeout

    @property
    def in_durable_context(self) -> bool:
        """Whether a workflow function is running, and not one of its steps."""
        return current_context() is not None

    def get_durable_operation_backend(self) -> JournalCallableOperationBackend[None]:
        """Return the backend that runs each request and tool call as a step."""
        config = RoleBasedOperationConfig(model=None, event=None, capability=None, tool=None)
        return Steps(agent_name=self.name, default_model_id=self.default_model_id, config=config)

    def get_wrapper_model(self, model: Model) -> Model | None:
        """Return a model that reports its text from the step that asks it, if `stream` is set."""
        return _ReportingModel(model) if self._stream and self.in_durable_unit else None

    async def handle_deferred_tool_calls(
        self, ctx: RunContext[AgentDepsT], *, requests: DeferredToolRequests
    ) -> DeferredToolResults | None:
        """Wait for the decisions or messages that approve or deny these calls."""
        workflow = current_context()
        if workflow is None:
            return None
        ask = self._await_decision if self._uses_approvals else _ask_for_approval
        answers = await asyncio.gather(*(ask(workflow, call) for call in requests.approvals))
        keys = [call.tool_call_id for call in requests.approvals]
        return requests.build_results(approvals=dict(zip(keys, answers, strict=True)))

    async def _await_decision(self, workflow: Context, call: ToolCallPart) -> bool | ToolDenied:
        show = {"tool": call.tool_name, "args": call.args_as_dict()}
        try:
            answer: bool | _Denial = await workflow.approval(
                call.tool_name, show=show, type=bool | _Denial, by=self._approvers, timeout=self._approval_timeout
            )
        except MessageTimeout:
            return ToolDenied("Nobody approved the call in time.")
        return ToolDenied(answer.deny) if isinstance(answer, _Denial) else answer

    async def durable_sleep(self, seconds: float) -> None:
        """Wait between two polls of a provider's batch job, without a worker."""
        workflow = current_context()
        assert workflow is not None
        await workflow.sleep(seconds)

    # Values that must be the same in every replay.

    async def wrap_run(self, ctx: RunContext[AgentDepsT], *, handler: WrapRunHandler) -> AgentRunResult[Any]:
        """Run the agent by the workflow's clock, and without threads.

        Its messages have times, and may become arguments of a step. Sync functions such as instructions are part of the
        workflow, like async ones.
        """
        workflow = current_context()
        if workflow is None:
            return await super().wrap_run(ctx, handler=handler)
        with workflow_only(override_now_utc(workflow.now), disable_threads()):
            return await super().wrap_run(ctx, handler=handler)

    def get_default_run_id(self) -> str | None:
        """Return the id of a run that has none."""
        workflow = current_context()
        return None if workflow is None else str(workflow.uuid())

    def get_default_conversation_id(self, run_id: str) -> str | None:
        """Return the id of a conversation that has none."""
        return conversation_id_from_run_id(run_id) if self.in_durable_context else None

    def get_run_clock(self) -> Callable[[], datetime] | None:
        """Return the workflow's clock."""
        workflow = current_context()
        return None if workflow is None else workflow.now


def read_text(update: StepUpdate) -> str:
    """Return what the model has written so far in this step. It is empty if the step was a tool call.

        async for update in client.follow("trip"):
            show(read_text(update))

    This also works for readers that come after the step has ended.
    """
    if not update.ended:
        return "".join(value for value in update.values if isinstance(value, str))
    match update.result:
        case {"kind": "response", "parts": list(parts)}:
            return "".join(part["content"] for part in parts if part["part_kind"] == "text")
    return ""


@dataclass(frozen=True, slots=True)
class _Denial:
    """The answer to a request for approval that tells the model why the call was denied."""

    deny: str


async def _ask_for_approval(workflow: Context, call: ToolCallPart) -> bool | ToolDenied:
    key = call.tool_call_id
    await workflow.emit("approval_requested", {"key": key, "tool": call.tool_name, "args": call.args_as_dict()})
    answer: bool | _Denial = await workflow.receive("approval", key=key, type=bool | _Denial)
    return ToolDenied(answer.deny) if isinstance(answer, _Denial) else answer


class _ReportingModel(WrapperModel):
    async def request(
        self,
        messages: list[ModelMessage],
        model_settings: ModelSettings | None,
        model_request_parameters: ModelRequestParameters,
    ) -> ModelResponse:
        """Stream the response, and report each piece of its text."""
        async with self.wrapped.request_stream(messages, model_settings, model_request_parameters) as response:
            async for event in response:
                match event:
                    case PartStartEvent(part=TextPart(content=text)):
                        this_step().report(text)
                    case PartDeltaEvent(delta=TextPartDelta(content_delta=text)):
                        this_step().report(text)
                    case _:
                        pass
        return response.get()
