"""A request to a model as a step. Only the response is recorded, because each request repeats the conversation."""

from __future__ import annotations

import logging
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cache, partial
from typing import Any

from opentelemetry.trace import INVALID_SPAN, Span

from loom import tracing
from loom.agents.bills import overhear
from loom.agents.budgets import bound_amounts, check_reserved, count_amounts, list_units
from loom.agents.options import Options
from loom.agents.prices import locate_tariff
from loom.agents.provider_errors import advise_retry, describe_break, is_free
from loom.agents.providers import Provider
from loom.agents.requests import Reply, Request, Tokens, Variant
from loom.agents.seams import is_strict
from loom.agents.usage import count_tokens, read_tokens, read_variant
from loom.errors import NotReplaySafe
from loom.kernel.model.conversations import Message, Usage, list_new
from loom.worker.commands.bugs import outline_error
from loom.worker.commands.conversations import as_model_call, track_answer, track_usage, with_input
from loom.worker.context import current_context
from loom.worker.mistakes.findings import warn
from loom.worker.retry import Retry, choose_retry
from loom.worker.step_options.ignored import warn_if_nested
from loom.worker.steps import Step
from loom.worker.this_step import locate_step, this_step

STRICT_RETRY = Retry(duration=600, initial=1, cap=60)  # in a strict workflow, unless it or its worker has a policy

logger = logging.getLogger("loom.agents")


@dataclass(frozen=True, slots=True, kw_only=True)
class Attempt:
    """The way in which an adapter has to send a request."""

    streams: bool = False
    is_single: bool = False  # a reservation or a rate's permit covers one request, so the client must not retry
    is_strict: bool = False

    def write(self, text: str) -> None:
        """Show readers the next piece of the answer."""
        if self.streams and text:
            this_step().report(text)

    def prepare(self, client: Any) -> Any:
        """Return the client of OpenAI or Anthropic to use."""
        return client.with_options(max_retries=0) if self.is_single else client

    def miss_end(self, model: str, *, is_optional: bool) -> None:
        """Raise ConnectionError for a stream without a finish reason, or warn if its server may never send one."""
        if self.is_strict or not is_optional:
            raise describe_break()
        warn(
            f"a stream of {model} has ended without a finish reason, so the recorded answer may be incomplete: "
            "if the server usually sends one, remove strict=False, because a strict workflow retries such a request"
        )


async def call_model(
    name: str,
    options: Options,
    *,
    agent: str,
    model: str,
    provider: Provider,
    run: str = "",
    describe: Callable[[], Request],
    send: Callable[[Attempt], Awaitable[Any]],
    read: Callable[[Any], Reply],
    non_retryable: tuple[type[BaseException], ...] = (),
) -> Any:
    """Return the JSON values that `send` returns. In a workflow function, it runs in a step with this name.

    `run` tells apart agents that run side by side. No replay calls `describe`.
    """
    call = _ModelCall(options, agent, model, provider, cache(describe), send, read, is_strict())
    if current_context() is None:
        return await (send(Attempt()) if locate_step() is None else call.run_in_other_step())
    step: Step[[], Any, Any] = Step(
        call.run_as_step, name, rate=options.rate, reserve=call.bound, non_retryable=(*non_retryable, NotReplaySafe)
    )
    if call.is_strict:
        step._inherit = partial(choose_retry, default=STRICT_RETRY)
    step = with_input(step, lambda: call.describe().messages)
    prompt = (lambda: list_new(call.describe().messages)) if options.transcript else None
    return await as_model_call(step, agent=agent, model=model, run=run, prompt=prompt)()


@dataclass(frozen=True, slots=True, eq=False)
class _ModelCall:
    options: Options
    agent: str
    model: str
    provider: Provider
    describe: Callable[[], Request]
    send: Callable[[Attempt], Awaitable[Any]]
    read: Callable[[Any], Reply]
    is_strict: bool

    def bound(self) -> dict[str, Decimal]:
        units = list_units(self.options)
        return bound_amounts(self.describe(), units, self.options) if units else {}

    async def run_as_step(self) -> Any:
        return await self._ask(this_step().reserved, track_answer)

    async def run_in_other_step(self) -> Any:
        check_reserved(self.options)
        warn_if_nested(f"{self.agent}'s model", rate=self.options.rate)
        return await self._ask(self.bound(), lambda _: None)

    async def _ask(self, bounds: Mapping[str, Decimal], show: Callable[[Message], None]) -> Any:
        view, is_single = this_step(), bool(bounds or self.options.rate)
        attempt = Attempt(streams=self.options.stream, is_single=is_single, is_strict=self.is_strict)
        asked = self.describe().variant if bounds else {}
        usages: list[Usage | None] = [None]  # one request, whose usage is unknown
        try:
            with overhear() as bill, tracing.model_call(self.agent, self.model, self.provider.standard_name) as span:
                response = await self.send(attempt)
                usages = self._track(lambda: _add_bill(self._read(response, show, span), bill), asked, span)
                return response
        except Exception as error:
            advise_retry(error)
            if bill:  # a stream may have gone on after its last usage
                usages += self._track(
                    lambda: Reply(message=Message(role="assistant"), tokens=Tokens(), body=bill), asked
                )
            elif is_free(error):
                usages = []
                track_usage(Usage(model=self.model, input_tokens=0, output_tokens=0, cost=0))
            raise
        finally:
            view.spend(**count_amounts(usages, bounds))

    def _read(self, response: Any, show: Callable[[Message], None], span: Span) -> Reply:
        reply = self.read(response)
        show(reply.message)
        tracing.set_reply(span, reply.model, reply.id, reply.finish_reason)
        return reply

    def _track(self, read: Callable[[], Reply], asked: Variant, span: Span = INVALID_SPAN) -> list[Usage | None]:
        """Return the usage of each request. Never raises, because the response is paid for and must be recorded."""
        try:
            reply = read()
            usages = [self._measure(each, asked) for each in (*reply.discarded, reply)]
        except Exception as error:
            logger.warning("the usage of a request to %s is unknown: %s", self.model, outline_error(error))
            return [None]
        for usage in filter(None, usages):
            tracing.set_usage(span, usage)
            track_usage(usage)
        return usages

    def _measure(self, reply: Reply, asked: Variant) -> Usage | None:
        """A provider may serve a request in another tier than the request has asked for."""
        provider = reply.provider or self.provider
        if not (tokens := count_tokens(reply.tokens, reply.body, provider)).total:
            return None
        names = (reply.model or self.model, reply.asked_model or self.model)
        variant = {**asked, **reply.variant, **read_variant(reply.body)}
        tariff = locate_tariff(self.options.prices or {}, names, provider, variant)
        return Usage(
            model=names[0],
            input_tokens=tokens["input_tokens"],
            output_tokens=tokens["output_tokens"],
            cached_tokens=tokens["cache_read_tokens"],
            cost=float(tariff.charge(tokens)) if tariff else None,
            currency=tariff.currency if tariff else "USD",
        )


def _add_bill(reply: Reply, bill: Mapping[str, Any]) -> Reply:
    """A bill with other input is that of another request, such as the one before a fallback."""
    is_own = bill and read_tokens(bill)["input_tokens"] == reply.tokens["input_tokens"]
    beside = [
        _read_iteration(each, reply) for each in bill.get("iterations", ()) if each.get("type") in reply.uncounted
    ]
    return replace(reply, body=bill if is_own else reply.body, discarded=[*reply.discarded, *beside])


def _read_iteration(usage: Mapping[str, Any], reply: Reply) -> Reply:
    """Return a request that Anthropic has made for this reply. Its own size and model decide its price."""
    model, body = usage.get("model"), {"usage": usage}
    names = {"model": model, "asked_model": model} if model else {}
    return replace(reply, tokens=read_tokens(body), body=body, discarded=(), **names)
