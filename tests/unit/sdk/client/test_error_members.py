"""Decisions read the members of errors. The words stay, for released clients and from released servers."""
# ruff: noqa: D103 - tests are named by what they check

import json

import pytest

from loom.client.http.connection import error_of
from loom.errors import NO_ROUTE, PREFIXED_ROUTE, StoreUnavailable
from loom.stores.event_store import add_doubt, is_in_doubt
from loom.stores.refusals import is_about_path, lacks_route
from loom_servicekit.http.problems import problem_response, respond_to_fault, respond_to_unrouted

RESPONSES = {
    "doubt": (
        lambda: problem_response(add_doubt(StoreUnavailable("the database went away")), "/v1/x"),
        is_in_doubt,
        "may or may not have taken effect",
    ),
    "fault": (lambda: respond_to_fault("POST", "/v1/x", OSError()), is_in_doubt, "may or may not have taken effect"),
    "unknown route": (lambda: respond_to_unrouted("GET", "/v1/x", 404), lacks_route, NO_ROUTE),
    "prefix": (lambda: respond_to_unrouted("GET", "/loom/v1/x", 404), is_about_path, PREFIXED_ROUTE),
}


@pytest.mark.parametrize(("respond", "decide", "words"), RESPONSES.values(), ids=RESPONSES)
def test_either_the_member_or_the_words_decide(respond, decide, words):
    response = respond()
    problem = json.loads(response.body)
    of_release = {name: problem[name] for name in ("code", "detail", "retryable")}

    def read(body):
        return error_of(response.status_code, json.dumps(body).encode())

    assert words in problem["detail"]
    assert decide(read(problem | {"detail": "in other words"}))
    assert decide(read(of_release))
    assert not decide(read(of_release | {"detail": "in other words"}))
