"""The law of values, for generated types: same type and data, and the JSON of earlier releases.

`make drill NAME=laws` checks 5,000 examples instead of a few hundred.
"""

import os
from typing import Any

import pytest

from loom.client.values.converter import Converter
from loom.worker.earlier import untyped_values
from tests.fixtures.sdk.kinds import Kinds
from tests.fixtures.sdk.values import dissect

EXAMPLES = int(os.environ.get("LOOM_TEST_VALUES", "300"))
BATCHES = 10


@pytest.mark.exhaustive(every=17, for_release=True)
@pytest.mark.parametrize("batch", range(BATCHES))
def test_generated_values_arrive_with_their_type_and_data(batch):
    """Values without classes of their own need no annotation. None of these may be refused."""
    converter = Converter(has_codec=True)
    for seed in range(batch, EXAMPLES, BATCHES):
        kinds = Kinds(seed)
        kind = kinds.any(depth=3)
        value = kind.make()

        packed = converter.pack(value, f"seed {seed}")

        for annotation in (kind.annotation,) if kinds.has_classes else (kind.annotation, Any):
            arrived = converter.unpack(packed.json.parse(), packed.types, annotation, f"seed {seed}")
            assert dissect(arrived) == dissect(value), f"seed {seed}: {annotation}"
        before = read_former_json(value, kind.annotation)
        has_no_order = "deque" in repr(value) and "set" in repr(dissect(value))  # a set in a deque wasn't sorted
        assert before in (None, packed.json) or (has_no_order and sorted(before) == sorted(packed.json)), f"seed {seed}"


def read_former_json(value, annotation):
    """Return the JSON of earlier releases if the value arrived whole with it, otherwise None."""
    try:
        text = untyped_values.encode_value(value)
        return text if dissect(untyped_values.decode_value(text.parse(), annotation)) == dissect(value) else None
    except (TypeError, ValueError, UserWarning):
        return None
