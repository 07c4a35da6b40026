"""Schedules in time zones, also while these get new rules. On virtual time, which begins on 2023-11-14 at 22:30 UTC."""

import asyncio
import pickle
from dataclasses import replace
from datetime import datetime, timedelta

import pytest
from pydantic import BaseModel, field_validator

import loom
from loom.kernel.model.times import LAST
from loom.kernel.schedules import rules, zones
from loom.kernel.schedules.cron import Calendar
from loom.kernel.schedules.rows import WriteSchedule
from tests.fixtures.sdk.scenes import DAY_S, run_in_loom

ZONE = "Africa/Casablanca"
HOUR_S = 3600
AHEAD, LEVEL = "Etc/GMT-1", "Etc/GMT"


@pytest.fixture
def install(monkeypatch):
    """Return a function that gives ZONE the rules of another zone, as an update of tzdata does."""
    read = zones.encode_rules

    def install(other):
        for module in (zones, rules):
            monkeypatch.setattr(module, "encode_rules", lambda name: read(other if name == ZONE else name))

    return install


def list_starts(install, cron, old, new, hours, *, has_offset=True):
    """Update the zone after so many hours. Return the starts of the first two days, as `day hour:minute` in UTC."""
    began = []

    @loom.workflow
    async def note(ctx: loom.Context) -> None:
        assert ctx.now() - ctx.scheduled_at < timedelta(seconds=1)
        began.append(f"{ctx.now():%d %H:%M}")

    async def scenario(env):
        install(old)
        env.work(note)
        await env.client.schedule("s", loom.Cron(cron, zone=ZONE), note)
        await asyncio.sleep(hours * HOUR_S)
        if not has_offset:
            (schedule,) = env.memory.rows.next_schedules(LAST, 1)
            env.memory.rows.apply(WriteSchedule(replace(schedule, next_offset_s=None)))
        install(new)
        upcoming = (await env.client.get_schedule("s")).upcoming[0]
        await asyncio.sleep(2 * DAY_S - hours * HOUR_S)
        assert f"{upcoming:%d %H:%M}" in began
        return began

    return run_in_loom(scenario)


UPDATES = {
    "later": ("5 19 * * *", AHEAD, LEVEL, 1, ["15 19:05", "16 19:05"]),
    "earlier": ("5 19 * * *", LEVEL, AHEAD, 1, ["15 18:05", "16 18:05"]),
    "between the old time and the new": ("5 19 * * *", AHEAD, LEVEL, 20, ["15 18:05", "16 19:05"]),
    "between the new time and the old": ("5 19 * * *", LEVEL, AHEAD, 20, ["15 19:05", "16 18:05"]),
    "onto another time": ("0 6,7 * * *", LEVEL, AHEAD, 1, ["15 05:00", "15 06:00", "16 05:00", "16 06:00"]),
    "from another time": ("0 6,7 15 * *", AHEAD, LEVEL, 7, ["15 05:00", "15 07:00"]),
    "by the clock, later": ("*/30 9 15 * *", AHEAD, LEVEL, 1, ["15 09:00", "15 09:30"]),
    "by the clock, earlier": ("*/30 9-10 15 * *", LEVEL, AHEAD, 1, ["15 08:00", "15 08:30", "15 09:00", "15 09:30"]),
}


@pytest.mark.parametrize("name", UPDATES)
def test_each_local_time_fires_once_after_new_rules(install, name):
    """None is late, and the schedule shows the time at which it will fire."""
    *update, wanted = UPDATES[name]

    assert list_starts(install, *update) == wanted


def test_a_time_without_its_offset_moves_to_the_nearest_one(install):
    """An older store hasn't recorded the offset."""
    *update, wanted = UPDATES["later"]

    assert list_starts(install, *update, has_offset=False) == wanted


@pytest.mark.parametrize(
    ("name", "where", "guard", "by"),
    [
        ("later", rules, "_move_next", lambda draft: False),
        ("earlier", rules, "EARLY_LOOK_MS", 0),
        ("from another time", Calendar, "relocate", lambda self, at, offset_s=None: at),
    ],
)
def test_a_store_without_a_guard_fires_at_a_wrong_time(install, monkeypatch, name, where, guard, by):
    """The updates above need each of these."""
    *update, wanted = UPDATES[name]
    monkeypatch.setattr(where, guard, by)

    try:
        assert list_starts(install, *update) == wanted
    except AssertionError:
        return
    pytest.fail(f"nothing noticed the lack of {guard}")


class Period(BaseModel):
    """A model with code of its own, which its sender restores on trial."""

    since: datetime

    @field_validator("since")
    @classmethod
    def keep(cls, value):
        """Return the value."""
        return value


@loom.step
async def count_hours(period: Period, until: datetime) -> float:
    """Return the elapsed hours."""
    return (until.timestamp() - period.since.timestamp()) / HOUR_S


@loom.workflow
async def report(ctx: loom.Context, wait_s: int = 0) -> tuple[float, str]:
    """Return the length of the last day, and when it began."""
    since = ctx.scheduled_at - timedelta(days=1)
    assert pickle.loads(pickle.dumps(since)).date() == since.date()
    hours = await count_hours(Period(since=since), ctx.scheduled_at)
    await ctx.sleep(wait_s)
    return hours, since.isoformat()


def test_a_day_before_the_scheduled_time_is_the_same_local_time():
    """The first event has the rules of the zone."""

    async def scenario(env):
        env.work(report)
        await env.client.schedule("s", loom.Cron("CRON_TZ=Europe/Berlin 0 6 * * *"), report)
        await env.client.backfill("s", "2023-10-29", "2023-10-29")
        await asyncio.sleep(60)
        return await env.client.result("s~20231029T050000Z")

    assert run_in_loom(scenario) == (25, "2023-10-28T06:00:00+02:00")


def test_a_replay_computes_with_the_rules_of_the_start(install):
    """Neither they nor the later ones are those of this machine."""

    async def scenario(env):
        install("Etc/GMT-3")
        await env.client.schedule("s", loom.Cron("0 6 15 * *", zone=ZONE), report, DAY_S)
        env.work(report)
        await asyncio.sleep(12 * HOUR_S)
        install("Etc/GMT-5")
        first = await env.client.result("s~20231115T030000Z", timeout=2 * DAY_S)
        await env.client.rerun("s~20231115T030000Z", start_at="4", new_id="replayed")
        return [first, await env.client.result("replayed", timeout=2 * DAY_S)]

    assert run_in_loom(scenario) == [(24, "2023-11-14T06:00:00+03:00")] * 2


@pytest.mark.parametrize(
    ("zone", "hint"),
    [
        ("GMT+2", "Europe/Berlin, or Etc/GMT-2 for UTC+2 all year (its sign is reversed)"),
        ("-05:00", "Europe/Berlin, or Etc/GMT+5 for UTC-5 all year (its sign is reversed)"),
        ("UTC+5:30", "Europe/Berlin"),
        ("Etc/GMT+15", "Europe/Berlin"),
        ("Asia/Mumbai", "Europe/Berlin"),
        ("America/Atlanta", "Europe/Berlin"),
        ("Europe/Lisbn", "Europe/Lisbon"),
        ("New York", "America/New_York"),
    ],
)
def test_the_hint_for_an_unknown_zone_is_right_or_only_an_example(zone, hint):
    """A similar name may be hours away."""
    with pytest.raises(ValueError, match="no time zone") as raised:
        loom.Cron("@daily", zone=zone)

    assert str(raised.value).endswith(f"such as {hint}")


@pytest.mark.parametrize(
    ("zone", "words"), [("EST", "America/New_York"), ("MST", "America/Denver"), ("Etc/GMT+2", "UTC-2"), ("CET", None)]
)
def test_a_zone_with_a_misleading_name_gets_a_warning(zone, words, caplog):
    """It still works."""
    assert loom.Cron("@daily", zone=zone).timing.zone == zone
    assert words in caplog.text if words else not caplog.text


@pytest.mark.parametrize("prefix", ["CRON_TZ=Asia/Tokyo", "TZ=Asia/Tokyo ", ' CRON_TZ="Asia/Tokyo"\n'])
def test_an_expression_may_name_its_zone(prefix):
    """A different `zone` beside it is refused."""
    assert loom.Cron(f"{prefix} @daily").timing == loom.Cron("@daily", zone="Asia/Tokyo").timing
    with pytest.raises(ValueError, match="remove one"):
        loom.Cron(f"{prefix} @daily", zone="UTC")
