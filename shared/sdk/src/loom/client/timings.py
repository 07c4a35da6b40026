"""The times of a schedule, as programs write them: `Cron` and `Every`."""

from __future__ import annotations

import logging
from datetime import date, datetime
from typing import get_args

from loom.clock import Duration, ms_of
from loom.errors import Invalid
from loom.kernel.calls import START_WITHIN_MIN_MS, CatchUp, Overlap, Timing
from loom.kernel.schedules.cron import parse_bounds, split_zone
from loom.kernel.schedules.text import format_timing
from loom.kernel.schedules.zones import doubt_zone

logger = logging.getLogger("loom.client.schedules")


class When:
    """The times of a schedule and its policies. Make a `Cron` or an `Every`."""

    def __init__(
        self,
        timing: Timing,
        start_within: Duration | None = None,
        *,
        start_at: date | str | None = None,
        end_at: date | str | None = None,
    ) -> None:
        for name, policy in (("overlap", Overlap), ("catch_up", CatchUp)):
            if (given := getattr(timing, name)) not in get_args(policy):
                raise ValueError(f"{name} must be one of {', '.join(get_args(policy))}, not {given!r}")
        try:
            self.timing = split_zone(timing)
            bounds = _write_bound("start_at", start_at), _write_bound("end_at", end_at)
            self.start_at, self.end_at = parse_bounds(self.timing, *bounds)
        except Invalid as error:
            # The mistake is in the caller's code, and no store has seen it yet.
            raise ValueError(error.detail) from None
        self.start_within_ms = None if start_within is None else ms_of(start_within)
        if self.start_within_ms is not None and self.start_within_ms < START_WITHIN_MIN_MS:
            raise ValueError(f"start_within must be at least a second, not {start_within!r}: for no limit, pass None")
        if doubt := doubt_zone(self.timing.zone):
            logger.warning("%s", doubt)

    def __repr__(self) -> str:
        return f"<{format_timing(self.timing, self.start_at, self.end_at)}>"


class Cron(When):
    """The times of a cron expression: `loom.Cron("0 6 * * MON-FRI", zone="Europe/Berlin")`.

    - `expression`: minute, hour, day of month, month and day of week, or a name such as `@daily`
    - `zone`: the IANA name of a time zone, by default UTC. The expression may also begin with `CRON_TZ=` and the name
    - `overlap`: what to do if the previous execution is still open: `skip` the new run, `wait` for the end, `cancel`
      the previous execution, or `allow` both
    - `catch_up`: which missed runs to start, for example after an outage: the `latest`, `all` or `none`
    - `spread`: delay each start by a fixed part of this duration, so that many schedules don't start at once
    - `start_within`: drop a late run. With 600, a worker must begin the run within ten minutes after the due time
    - `start_at`, `end_at`: leave out the times before and after these, which are both included. Pass a date, a datetime
      with a zone, or a text in ISO 8601. A date, and a text without an offset, are in the schedule's zone

    Raises ValueError if the expression is invalid or never fires, for an unknown zone, for a datetime without a zone,
    and for an end before the start.
    """

    def __init__(
        self,
        expression: str,
        *,
        zone: str | None = None,
        overlap: Overlap = "skip",
        catch_up: CatchUp = "latest",
        spread: Duration = 0,
        start_within: Duration | None = None,
        start_at: date | str | None = None,
        end_at: date | str | None = None,
    ) -> None:
        name = None if zone is None else str(zone)  # also of a ZoneInfo
        super().__init__(
            Timing(cron=str(expression), zone=name, spread_ms=ms_of(spread), overlap=overlap, catch_up=catch_up),
            start_within,
            start_at=start_at,
            end_at=end_at,
        )


class Every(When):
    """Times at a fixed interval, in whole seconds or as a timedelta: `loom.Every(900, spread=60)`.

    The times are the multiples of the interval since 1970 in UTC, so `Every(900)` fires at each quarter of an hour. A
    `start_at` doesn't shift them. The other arguments work as in `Cron`, in UTC. Raises ValueError for less than
    a second.
    """

    def __init__(
        self,
        interval: Duration,
        *,
        overlap: Overlap = "skip",
        catch_up: CatchUp = "latest",
        spread: Duration = 0,
        start_within: Duration | None = None,
        start_at: date | str | None = None,
        end_at: date | str | None = None,
    ) -> None:
        if isinstance(interval, str):
            raise TypeError(f"the interval must be a number of seconds or a timedelta, not {interval!r}")
        super().__init__(
            Timing(every_ms=ms_of(interval), spread_ms=ms_of(spread), overlap=overlap, catch_up=catch_up),
            start_within,
            start_at=start_at,
            end_at=end_at,
        )


def _write_bound(name: str, given: object) -> str | None:
    """Return a bound in ISO 8601. Raises TypeError for other types, and ValueError for a datetime without a zone."""
    if given is None or isinstance(given, str):
        return given
    if not isinstance(given, date):
        raise TypeError(f"{name} must be a date, a datetime or a text such as '2027-01-04', not {given!r}")
    if isinstance(given, datetime) and given.utcoffset() is None:
        # `datetime.now()` is in the machine's zone. In the schedule's zone, it would be hours off without a sign.
        raise ValueError(
            f"{name} is a datetime without a zone: give it one, as in datetime.now(UTC), or pass the text "
            f"'{given:%Y-%m-%dT%H:%M}' for that time in the schedule's zone"
        )
    return given.isoformat()


def read_timing(when: object) -> Timing:
    """Return the timing of a `Cron` or an `Every`. Raises TypeError for anything else."""
    if not isinstance(when, When):
        raise TypeError(f"a schedule needs loom.Cron('0 6 * * *') or loom.Every(seconds), not {when!r}")
    return when.timing
