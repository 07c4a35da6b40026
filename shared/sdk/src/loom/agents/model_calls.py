"""A request to a model as a step. Only the response is recorded, because each request repeats the conversation."""

from __future__ import annotations

import logging
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import cache
from typing import Any

from opentelemetry.trace import Span

from loom import tracing
from loom.agents.options import Options
from loom.agents.prices import locate_tariff
from loom.agents.provider_errors import advise_retry
from loom.agents.requests import Reply, Request
from loom.errors import NotReplaySafe
from loom.kernel.model.conversations import Usage, list_new
from loom.worker.context import current_context
from loom.worker.conversations import as_model_call, note_answer, note_usage
from loom.worker.effects.bugs import outline_error
from loom.worker.steps import Step
from loom.worker.this_step import locate_step, this_step

logger = logging.getLogger("loom.agents")


@dataclass(frozen=True, slots=True, kw_only=True)
class Attempt:
    """The way in which an adapter has to send a request."""

    streams: bool = False
    is_budgeted: bool = False

    def write(self, text: str) -> None:
        """Show readers the next piece of the answer."""
        if self.streams and text:
            this_step().report(text)

    def prepare(self, client: Any) -> Any:
        """Return the client of OpenAI or Anthropic to use. A reservation covers one request, and no retries."""
        return client.with_options(max_retries=0) if self.is_budgeted else client


async def call_model(
    name: str,
    options: Options,
    *,
    agent: str,
    model: str,
    provider: str | None = None,
    run: str = "",
    describe: Callable[[], Request],
    send: Callable[[Attempt], Awaitable[Any]],
    read: Callable[[Any], Reply],
    non_retryable: tuple[type[BaseException], ...] = (),
) -> Any:
    """Return the JSON values that `send` returns. In a workflow function, it runs in a step with this name.

    `run` tells apart agents that run side by side. Only a transcript or a budget calls `describe`, and no replay does.
    """
    call = _ModelCall(options, agent, model, provider, cache(describe), send, read)
    if current_context() is None:
        return await (send(Attempt()) if locate_step() is None else call.run_in_other_step())
    step: Step[[], Any, Any] = Step(call.run_as_step, name, non_retryable=(*non_retryable, NotReplaySafe))
    prompt = (lambda: list_new(call.describe().messages)) if options.transcript else None
    return await as_model_call(step, agent=agent, model=model, run=run, prompt=prompt)()


@dataclass(frozen=True, slots=True, eq=False)
class _ModelCall:
    options: Options
    agent: str
    model: str
    provider: str | None
    describe: Callable[[], Request]
    send: Callable[[Attempt], Awaitable[Any]]
    read: Callable[[Any], Reply]

    async def run_as_step(self) -> Any:
        response, reply = await self._ask(Attempt(streams=self.options.stream))
        if reply is not None:
            note_answer(reply.message)
        return response

    async def run_in_other_step(self) -> Any:
        response, _ = await self._ask(Attempt())
        return response

    async def _ask(self, attempt: Attempt) -> tuple[Any, Reply | None]:
        with tracing.model_call(self.agent, self.model, self.provider) as span:
            try:
                response = await self.send(attempt)
            except Exception as error:
                advise_retry(error)
                raise
            try:
                self._note(reply := self.read(response), span)
            except Exception as error:  # the response is paid for, so it must be recorded
                logger.warning("the usage of a request to %s is unknown: %s", self.model, outline_error(error))
                return response, None
            return response, reply

    def _note(self, reply: Reply, span: Span) -> None:
        tracing.set_reply(span, reply.model, reply.id, reply.finish_reason)
        if not (tokens := reply.tokens).total:
            return
        model = reply.model or self.model
        tariff = locate_tariff(self.options.prices or {}, (model, self.model), self.provider, reply.service_tier)
        usage = Usage(
            model=model,
            input_tokens=tokens.input_tokens,
            output_tokens=tokens.output_tokens,
            cached_tokens=tokens.cache_read_tokens,
            cost=float(tariff.charge(tokens)) if tariff else None,
            currency=tariff.currency if tariff else "USD",
        )
        tracing.set_usage(span, usage)
        note_usage(usage)
