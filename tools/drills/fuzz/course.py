"""Requests that schemathesis generates from an OpenAPI document and sends to the server of that document."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterator
from random import Random
from typing import Any

import requests
import schemathesis
from hypothesis import HealthCheck, Phase, given, seed, settings
from hypothesis.errors import Unsatisfiable
from schemathesis import APIOperation, Case, GenerationMode
from schemathesis.core.result import Ok

from loom.client.event_store import HttpEventStore
from loom.client.http.keys import ApiKey
from loom_conformance.harness import Harness
from loom_conformance.subject import Subject
from tools.drills.fuzz.drafts import blend, draft, shorten_polls
from tools.drills.fuzz.judging import judge_allowed, judge_forbidden
from tools.drills.fuzz.tally import Tally

Operation = APIOperation[Any, Any, Any, Any]

PLAIN = schemathesis.Config.from_dict({"generation": {"with-security-parameters": False}})
"""Requests are not forbidden for their missing key: each gets one, and `make drill NAME=access` tests those without."""


def draw_allowed(url: str, document: dict[str, Any], tally: Tally, *, examples: int, number: int) -> None:
    """Send `examples` requests for each operation that its document allows. Equal `number`s give equal requests.

    They have the API key of the environment, if there is one. The first request of each operation must succeed. Others
    are random, for state that was prepared or does not exist.
    """
    with asyncio.Runner() as runner, requests.Session() as session:
        store, key = HttpEventStore(url), ApiKey.from_environ().header()
        harness = Harness(Subject("fuzz", store), f"fuzz.{number}")
        rng = Random(number)

        def send(case: Case[Any]) -> None:
            operation = case.operation.label
            share = rng.choice((0.9, 0.5, 0.0)) if tally.successes[operation] else 1.0
            if share:
                blend(case, runner.run(draft(operation, harness)), share, rng)
            shorten_polls(case)
            judge_allowed(case, case.call(url, session, headers=key), tally)

        for operation in _operations(document):
            tally.successes[operation.label] += 0
            _draw(operation, GenerationMode.POSITIVE, send, examples, number)
        runner.run(store.close())


def draw_forbidden(url: str, document: dict[str, Any], tally: Tally, *, examples: int, number: int) -> None:
    """Send `examples` requests for each operation that its document forbids, if there are any."""
    key = ApiKey.from_environ().header()
    with requests.Session() as session:

        def send(case: Case[Any]) -> None:
            judge_forbidden(case, case.call(url, session, headers=key), tally)

        for operation in _operations(document):
            try:
                _draw(operation, GenerationMode.NEGATIVE, send, examples, number)
            except Unsatisfiable:  # the operation has no parameters
                continue


def _operations(document: dict[str, Any]) -> Iterator[Operation]:
    for operation in schemathesis.openapi.from_dict(document, config=PLAIN).get_all_operations():
        assert isinstance(operation, Ok), operation
        yield operation.ok()


def _draw(
    operation: Operation, mode: GenerationMode, send: Callable[[Case[Any]], None], examples: int, number: int
) -> None:
    bounds = settings(
        max_examples=examples,
        database=None,
        deadline=None,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    bounds(seed(number)(given(operation.as_strategy(generation_mode=mode))(send)))()
