"""A worker logs, whatever the application has done to the loggers that existed before its configuration."""

import logging
import logging.config

import pytest

import loom
from loom.testing import Loom, run_virtually


@pytest.fixture(autouse=True)
def _restore_loggers():
    logging.getLogger("loom")  # a test sets its level, but it may not exist yet
    loggers = [each for each in logging.root.manager.loggerDict.values() if isinstance(each, logging.Logger)]
    before = [(each, each.disabled, each.level) for each in loggers]
    yield
    for logger, disabled, level in before:
        logger.disabled = disabled
        logger.setLevel(level)


def run_failing_workflow():
    """Run a workflow that fails, which the worker logs."""

    @loom.workflow
    async def order(ctx):
        raise ValueError("sold out")

    async def scenario():
        async with Loom() as env:
            env.work(order)
            await env.client.start(order.options(id="o"))
            await env.until("o", "failed")

    run_virtually(scenario)


def disable_existing_loggers(*named):
    """Do what `dictConfig` does to the loggers. That function would also close the handlers of pytest."""
    existing = [name for name in logging.root.manager.loggerDict if name not in named]
    children = [name for name in existing if name.startswith(tuple(f"{each}." for each in named))]
    logging.config._handle_existing_loggers(existing, children, True)


def test_the_worker_logs_after_a_default_configuration(caplog):
    """The application's other loggers stay as it has left them."""
    other = logging.getLogger("shop.other")
    disable_existing_loggers()

    run_failing_workflow()

    assert "failed: ValueError" in caplog.text
    assert other.disabled


def test_a_level_in_the_configuration_holds(caplog):
    """The configuration names `loom`."""
    disable_existing_loggers("loom")
    logging.getLogger("loom").setLevel(logging.CRITICAL)

    run_failing_workflow()

    assert not caplog.records


def test_a_logger_that_was_disabled_by_hand_stays_so():
    """No configuration has disabled the others."""
    logging.getLogger("loom.worker.watchdog").disabled = True

    run_failing_workflow()

    assert logging.getLogger("loom.worker.watchdog").disabled
