from tests.compatibility.records import RECORDS, commit_of
from tools.bench.last_release import COMMIT
from tools.bench.peers.turn import Measured
from tools.bench.release import Sample, compare


def test_no_version_gains_from_going_first():
    """The first turn of each round is twice as fast, and today's code needs half the CPU time."""
    turns_taken = []

    def make_turn(name, cpu_ms):
        def measure(seconds):
            is_first = len(turns_taken) % 3 == 0
            turns_taken.append(name)
            measured = Measured(rate=200 if is_first else 100, cpu_ms={"workers": cpu_ms}, marks={})
            return Sample(measured=measured, statements=cpu_ms, appends=cpu_ms / 4)

        return measure

    turns = {name: make_turn(name, cpu_ms) for name, cpu_ms in {"today": 1, "release": 2, "control": 2}.items()}

    today, control = compare(turns, rounds=6, seconds=1)

    assert today == ["today", "1.00", "0.50 to 2.00", "0.50", "0.50 to 0.50", "1.00", "0.25"]
    assert control == ["control", "1.00", "0.50 to 2.00", "1.00", "1.00 to 1.00", "2.00", "0.50"]


def test_the_last_release_is_that_of_the_newest_record():
    """Otherwise the benchmarks would go on comparing with the release before."""
    assert COMMIT.startswith(commit_of(RECORDS[-1]))
