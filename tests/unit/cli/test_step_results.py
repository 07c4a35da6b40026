"""The argument STEP=JSON of `loom resume` and `loom rerun`."""

import pytest

from loom_cli.commands.resume import read_result


@pytest.mark.parametrize(("step", "json"), [("pay", "1"), ("pay id=7", "1"), ("pay", '"a=1"'), ("a=b=", '{"c": "=2"}')])
def test_the_step_and_its_result_may_both_have_equals_signs(step, json):
    """The first `=` before valid JSON separates them."""
    name, result = read_result(f"{step}={json}")

    assert (name, result.json) == (step, json)
