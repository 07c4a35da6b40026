"""A short form of `make limits`."""

from tools.drills.limits.course import run_course


def test_limits_weights_and_a_rate_hold_although_workers_die_and_freeze():
    """I69: on Postgres, with two event stores."""
    verdicts = run_course(size=0.2)

    assert len(verdicts) == 5
    assert [str(verdict) for verdict in verdicts if not verdict.holds] == []
