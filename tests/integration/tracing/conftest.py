from collections.abc import Iterator

import pytest

from tests.fixtures.spans import Spans, record_spans


@pytest.fixture
def spans() -> Iterator[Spans]:
    """Record every span in memory."""
    with record_spans() as spans:
        yield spans
