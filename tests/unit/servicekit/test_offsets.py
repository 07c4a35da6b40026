from itertools import permutations

from loom_servicekit.bus.kafka.assignments import Assignment
from loom_servicekit.bus.kafka.offsets import Offsets


class Greatest(Offsets):
    """A mutant that commits the offset after the greatest finished record."""

    @property
    def next(self) -> int | None:
        return self._greatest + 1

    _greatest = -1

    def finish(self, offset: int) -> None:
        self._greatest = max(self._greatest, offset)
        super().finish(offset)


def loses_work(cls: type[Offsets], order: tuple[int, ...], taken: tuple[int, ...]) -> bool:
    """Did the committed offset ever pass a record that was not finished?"""
    offsets = cls()
    for offset in taken:
        offsets.take(offset)
    done: set[int] = set()
    for offset in order:
        offsets.finish(offset)
        done.add(offset)
        if offsets.next is not None and any(one < offsets.next for one in set(taken) - done):
            return True
    return False


TAKEN = (3, 4, 7, 8, 20)
"""Offsets with gaps, as in a log that was compacted or contains transaction markers."""


def test_committed_offset_never_passes_an_unfinished_record() -> None:
    """Records may be finished in any order."""
    for order in permutations(TAKEN):
        assert not loses_work(Offsets, order, TAKEN)
        offsets = Offsets()
        for offset in TAKEN:
            offsets.take(offset)
        for offset in order:
            offsets.finish(offset)
        assert (offsets.next, offsets.unfinished) == (21, 0)


def test_committing_the_greatest_finished_offset_loses_records() -> None:
    """Negative control for committed offsets."""
    assert loses_work(Greatest, (4, 3, 7, 8, 20), TAKEN)


def test_no_offset_is_committed_before_the_first_record_is_finished() -> None:
    """A record that was only fetched must be read again after a crash."""
    offsets = Offsets()
    offsets.take(5)
    offsets.take(6)
    offsets.finish(6)

    assert (offsets.next, offsets.unfinished) == (None, 1)


async def test_a_recreated_topic_marks_its_assignment_as_lost() -> None:
    """Its offsets start again, so old ones must not be committed. Only a new assignment helps."""
    assignment = Assignment(("t", 0))
    assignment.take(100)

    assert not assignment.take(0)

    assignment.finish(100, done=True)
    assert assignment.lost
    assert assignment.due is None


async def test_a_lost_partition_is_never_committed_again() -> None:
    """If the partition comes back, it is another assignment. A late commit could move its offset backwards."""
    assignment = Assignment(("t", 0))
    assignment.take(1)
    assignment.take(2)
    assignment.finish(1, done=True)
    assert assignment.due == 2
    assignment.mark_committed(2)
    assert assignment.due is None

    assignment.revoke()
    assignment.finish(2, done=True)

    assert assignment.due is None
    assert assignment.draining.is_set()
    await assignment.wait_until_drained()
