"""The demo fails if one of its processes logs an error that no code has handled."""

import logging

import pytest

from loom_servicekit.observing.logs import JsonFormatter, TextFormatter
from tools.demo.verdict import claim_nothing_unhandled


@pytest.mark.parametrize("formatter", [TextFormatter(), JsonFormatter()])
@pytest.mark.parametrize(("logger", "holds"), [("asyncio", False), ("loom.worker.run", True)])
def test_an_error_of_asyncio_breaks_the_claim(formatter, logger, holds):
    """Workers log text, and services JSON. Loom's own errors are expected while processes are killed."""
    record = logging.LogRecord(logger, logging.ERROR, "", 0, "Unclosed client session", (), None)

    assert claim_nothing_unhandled({"worker-1": "", "worker-2": formatter.format(record)}).holds is holds
