import pytest

from loom.ids import WorkflowKey


@pytest.mark.parametrize("key", [WorkflowKey("pay", "2"), WorkflowKey("pay"), WorkflowKey("pay.out", "2@beta")])
def test_workflow_key_survives_text_round_trip(key: WorkflowKey) -> None:
    """A worker claims by this text and a store compares it, so a name must not contain `@`."""
    assert WorkflowKey.parse(str(key)) == key


@pytest.mark.parametrize("text", ["pay", "pay@"])
def test_workflow_without_a_version_has_version_0(text: str) -> None:
    """`loom start pay` finds the workers of a workflow that was declared without a version."""
    assert str(WorkflowKey.parse(text)) == "pay@0"
