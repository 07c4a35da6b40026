"""A request to a model as a step. Only the response is recorded, because each request repeats the conversation."""

from __future__ import annotations

import logging
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from functools import cache
from typing import Any

from opentelemetry.trace import Span

from loom import tracing
from loom.agents.budgets import bound_amounts, check_reserved, count_amounts, list_units
from loom.agents.options import Options
from loom.agents.prices import locate_tariff
from loom.agents.provider_errors import advise_retry, is_free
from loom.agents.requests import Reply, Request
from loom.errors import NotReplaySafe
from loom.kernel.model.conversations import Message, Usage, list_new
from loom.worker.commands.bugs import outline_error
from loom.worker.commands.conversations import as_model_call, note_answer, note_usage, with_input
from loom.worker.context import current_context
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

    `run` tells apart agents that run side by side. No replay calls `describe`.
    """
    call = _ModelCall(options, agent, model, provider, cache(describe), send, read)
    if current_context() is None:
        return await (send(Attempt()) if locate_step() is None else call.run_in_other_step())
    step: Step[[], Any, Any] = Step(
        call.run_as_step, name, reserve=call.bound, non_retryable=(*non_retryable, NotReplaySafe)
    )
    step = with_input(step, lambda: call.describe().messages)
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

    def bound(self) -> dict[str, Decimal]:
        units = list_units(self.options)
        return bound_amounts(self.describe(), units, self.options) if units else {}

    async def run_as_step(self) -> Any:
        return await self._ask(this_step().reserved, note_answer)

    async def run_in_other_step(self) -> Any:
        check_reserved(self.options)
        return await self._ask(self.bound(), lambda _: None)

    async def _ask(self, bounds: Mapping[str, Decimal], show: Callable[[Message], None]) -> Any:
        view = this_step()
        usages: list[Usage | None] = [None]  # one request, whose usage is unknown
        try:
            with tracing.model_call(self.agent, self.model, self.provider) as span:
                response = await self.send(Attempt(streams=self.options.stream, is_budgeted=bool(bounds)))
                usages = self._note(response, span, show)
                return response
        except Exception as error:
            advise_retry(error)
            if is_free(error):
                usages = []
                note_usage(Usage(model=self.model, input_tokens=0, output_tokens=0, cost=0))
            raise
        finally:
            view.spend(**count_amounts(usages, bounds))

    def _note(self, response: Any, span: Span, show: Callable[[Message], None]) -> list[Usage | None]:
        """Return the usage of each request. Never raises, because the response is paid for and must be recorded."""
        try:
            reply = self.read(response)
            show(reply.message)
            usages = [self._measure(each) for each in (*reply.discarded, reply)]
        except Exception as error:
            logger.warning("the usage of a request to %s is unknown: %s", self.model, outline_error(error))
            return [None]
        tracing.set_reply(span, reply.model, reply.id, reply.finish_reason)
        for usage in filter(None, usages):
            tracing.set_usage(span, usage)
            note_usage(usage)
        return usages

    def _measure(self, reply: Reply) -> Usage | None:
        if not (tokens := reply.tokens).total:
            return None
        names = (reply.model or self.model, reply.asked_model or self.model)
        tariff = locate_tariff(self.options.prices or {}, names, reply.provider or self.provider, reply.service_tier)
        return Usage(
            model=names[0],
            input_tokens=tokens.input_tokens,
            output_tokens=tokens.output_tokens,
            cached_tokens=tokens.cache_read_tokens,
            cost=float(tariff.charge(tokens)) if tariff else None,
            currency=tariff.currency if tariff else "USD",
        )
