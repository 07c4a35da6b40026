"""The responses of gateways that look final, and aren't. `tests/long/agents` has them with the real clients."""

from types import SimpleNamespace

import httpx
import pytest

from loom.agents.gateways import check_body
from loom.agents.provider_errors import is_free, is_passing

REQUEST = httpx.Request("POST", "https://gateway.example")


def make_error(response):
    """Return the error of a client for this response."""
    return httpx.HTTPStatusError("", request=REQUEST, response=response)


def check_choice(**choice):
    """Check a response with the status 200 and this choice."""
    client = SimpleNamespace(_make_status_error_from_response=make_error)
    check_body(client, httpx.Response(200, request=REQUEST), {"choices": [{"finish_reason": "stop", **choice}]})


@pytest.mark.parametrize(
    "choice",
    [{"provider_specific_fields": {"native_finish_reason": "network_error"}}, {"native_finish_reason": "error"}],
    ids=["LiteLLM", "OpenRouter"],
)
def test_half_an_answer_behind_a_gateway_is_retried_and_billed(choice):
    """The gateway has replaced the model's reason by `stop`."""
    with pytest.raises(httpx.HTTPStatusError) as raised:
        check_choice(**choice)

    assert is_passing(raised.value)
    assert not is_free(raised.value)


@pytest.mark.parametrize("fields", [None, {}, {"native_finish_reason": "end_turn"}, {"native_finish_reason": {}}])
def test_a_whole_answer_passes_whatever_its_native_reason(fields):
    """Each provider has its own word for it."""
    assert check_choice(provider_specific_fields=fields) is None


@pytest.mark.parametrize(("headers", "is_retried"), [({"retry-after": "5"}, True), ({}, False)])
def test_a_402_is_only_retried_if_it_names_a_time(headers, is_retried):
    """Without one, the account is empty."""
    error = make_error(httpx.Response(402, request=REQUEST, headers=headers))

    assert is_passing(error) == is_retried
    assert is_free(error)
