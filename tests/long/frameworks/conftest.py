from unittest.mock import Mock

import agents
import pytest

from tests.fixtures.doubles.mock_provider import MockProvider, in_turn
from tests.long.frameworks.stage import Stage


@pytest.fixture(autouse=True)
def exporter():
    """Stands in for the exporter that sends traces to OpenAI."""
    agents.set_trace_processors([exporter := Mock(spec=agents.TracingProcessor)])
    agents.set_tracing_disabled(False)
    return exporter


@pytest.fixture
def stage(monkeypatch):
    """Clients with default settings ask the mock provider."""
    with MockProvider(in_turn()) as provider:
        monkeypatch.setenv("OPENAI_BASE_URL", f"{provider.url}/v1")
        monkeypatch.setenv("ANTHROPIC_BASE_URL", provider.url)
        monkeypatch.setenv("LANGSMITH_ENDPOINT", provider.url)
        for name in ("OPENAI_API_KEY", "ANTHROPIC_API_KEY"):
            monkeypatch.setenv(name, "none")
        yield Stage(provider)
