"""The comparison of responses with the OpenAPI document."""

from __future__ import annotations

import json
from typing import Any

from schemathesis import Case, Response
from schemathesis.core.failures import FailureGroup
from schemathesis.specs.openapi.checks import (
    content_type_conformance,
    response_schema_conformance,
    status_code_conformance,
)

from tools.drills.fuzz.exceptions import is_inexpressible
from tools.drills.fuzz.tally import Tally

BUSY = 503
DOCUMENTED: list[Any] = [status_code_conformance, content_type_conformance, response_schema_conformance]
NO_ROUTE = "there is no such resource"


def judge_allowed(case: Case[Any], answer: Response, tally: Tally) -> None:
    """Record a request that the document allows, but that was refused because of its form."""
    _judge(case, answer, tally)
    tally.successes[case.operation.label] += answer.status_code < 300
    if answer.status_code in (400, 404, 405):
        refusal = f"{case.operation.label}: {json.loads(answer.content)['detail']}"
        if (answer.status_code != 404 or NO_ROUTE in refusal) and not is_inexpressible(refusal):
            tally.refused[refusal] += 1


def judge_forbidden(case: Case[Any], answer: Response, tally: Tally) -> None:
    """Record a request that the document forbids, but that was accepted."""
    _judge(case, answer, tally)
    if answer.status_code < 300 and not _query_is_allowed_in_a_url(case):
        tally.taken[f"{case.operation.label}: {case.path_parameters} {case.query} {case.body!r}"] += 1


def _query_is_allowed_in_a_url(case: Case[Any]) -> bool:
    """Does the URL no longer show what was forbidden? It has no empty lists, and one value equals a list of one."""
    lists = {each.name for each in case.operation.query if each.definition["schema"].get("type") == "array"}
    query = case.query or {}
    return any(_is_empty(value) or (name in lists and not isinstance(value, list)) for name, value in query.items())


def _is_empty(value: object) -> bool:
    return isinstance(value, list) and all(each in ([], {}, None) for each in value)


def _judge(case: Case[Any], answer: Response, tally: Tally) -> None:
    tally.requests += 1
    if answer.status_code >= 500 and answer.status_code != BUSY:
        tally.faults[f"{case.operation.label}: {answer.text}"] += 1
    try:
        case.validate_response(answer, checks=DOCUMENTED)
    except FailureGroup as group:
        for failure in group.exceptions:
            tally.undocumented[f"{case.operation.label}: {failure}"] += 1
