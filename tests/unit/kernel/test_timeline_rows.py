from dataclasses import replace

import pytest

from loom.kernel import calls as c
from loom.kernel.explain.timeline.fold import Timeline
from loom.kernel.explain.timeline.layout import LINES_MAX, RowGroup, arrange
from loom.kernel.explain.timeline.present import apply_children, list_rows
from loom.kernel.explain.timeline.rows import format_remarks
from loom.kernel.model.events import EventKind
from loom.kernel.model.raw_json import RawJson
from loom.kernel.text.events import format_events
from tests.fixtures.cli.nouns import a_head, an_event
from tests.fixtures.kernel.drivers import LEASE_MS, StoreHarness, child, event, message, operator, timer

ERROR = {"type": "Timeout", "message": "no answer"}


def step(kind, command="0/pay/0", **members):
    """Return an event of a step, as workers write it."""
    return event(f"STEP_{kind}", {"command": command, "type": "step", **members})


def read_rows(driver):
    """Return the rows of the execution as it is now."""
    timeline, story = Timeline(), driver.harness.do(c.ReadStory(**driver.at, brief=True))
    for each in driver.log:
        timeline.add(each)
    return list_rows(timeline, driver.head, story.why.now, driver.edges.values(), story.records)


def outline(driver):
    """Return the name, state, beginning and end of each row, in milliseconds since the start."""
    start = driver.head.created_at
    return [
        (row.title, row.state, row.began_at - start, row.ended_at and row.ended_at - start) for row in read_rows(driver)
    ]


def test_a_step_has_one_row_with_its_attempts_and_pauses():
    """The times are those of the worker, which may write an event later."""
    driver = StoreHarness().start_owned()
    clock, start = driver.harness.clock, driver.head.created_at
    driver.append(step("STARTED", label="deposit"))
    clock.advance(100)
    driver.append(step("RETRIED", attempt=1, failure=ERROR, at=start + 90, retry_at=start + 200))
    (paused,) = read_rows(driver)
    clock.advance(400)
    driver.append(step("COMPLETED", result=7, at=start + 450, ran_ms=50))

    (row,) = read_rows(driver)

    assert (paused.state, paused.text) == ("retrying", "Timeout: no answer")
    assert format_remarks(paused, start + 100) == "attempt 1 failed, next in 100ms"
    assert (outline(driver), row.text, row.seqs) == ([("pay: deposit", "completed", 0, 450)], "7", (2, 3, 4))
    spans = [(span.kind, span.began_at - start, span.ended_at - start) for span in row.spans]
    assert spans == [("failed", 0, 90), ("pause", 90, 200), ("turn", 200, 400)]
    assert list(format_events(driver.log))[1] == "step 0/pay/0 (deposit)"


def test_a_step_is_never_shown_shorter_than_it_ran():
    """The worker's time is behind the store's by the delay of a response."""
    driver = StoreHarness().start_owned()
    driver.append(step("STARTED"))
    driver.harness.clock.advance(120)
    driver.append(step("COMPLETED", at=driver.head.created_at + 55, ran_ms=100))

    assert outline(driver) == [("pay", "completed", 0, 100)]


def test_a_row_stays_small_however_many_attempts_its_step_has():
    """A patient policy may try a step thousands of times."""
    driver = StoreHarness().start_owned()
    driver.append(step("STARTED"), *(step("RETRIED", failure=ERROR) for _ in range(99)))

    (row,) = read_rows(driver)

    assert (row.failures, row.seqs[0], row.seqs[-1]) == (99, 2, 101)
    assert max(len(row.spans), len(row.seqs)) <= 60


def test_an_engine_that_uses_an_id_again_gets_a_row_each_time():
    """Events of other engines hide nothing either."""
    driver = StoreHarness().start_owned()
    driver.append(step("STARTED"), step("FAILED", failure=ERROR), step("STARTED"), step("COMPLETED"), step("COMPLETED"))
    driver.append(event("STEP_FAILED", "of another form"))

    assert [row.state for row in read_rows(driver)] == ["failed", "completed", "completed", "failed"]


def test_a_step_that_nobody_runs_is_not_shown_as_running():
    """Its worker is lost, and then its execution ends."""
    driver = StoreHarness().start_owned()
    driver.append(step("STARTED"))
    states = [read_rows(driver)[0].state]
    driver.harness.clock.advance(LEASE_MS)
    states.append(read_rows(driver)[0].state)
    driver.terminate()

    assert [*states, read_rows(driver)[0].state] == ["running", "waiting", "unfinished"]


def test_waits_for_a_worker_and_takeovers_have_rows():
    """Their times come from the claims, which have no events."""
    driver = StoreHarness().start()
    driver.harness.clock.advance(3_000)
    waiting = outline(driver)
    driver.claim().append(step("STARTED"))
    driver.harness.clock.advance(LEASE_MS)
    driver.claim(owner="other").append(step("COMPLETED"))

    assert waiting == [("queued", "waiting", 0, None)]
    assert [(row.name, row.remark) for row in read_rows(driver)] == [
        ("queued", "until me claimed it"),
        ("pay", "run again: begun under token 1.1"),
        ("taken over", "by other"),
    ]


def test_a_wait_keeps_its_row_over_several_parks_and_ends_when_it_is_given_up():
    """The timeout never fires, so it has no row."""
    driver = StoreHarness().start_owned()
    clock, paid = driver.harness.clock, message("paid", id="0.0/paid/0")
    driver.park(paid, timer(1_000, "0.1/sleep/0"), timer(9_000, "0.2/sleep/0"), timer(9_000, "0.0/paid~timeout/0"))
    clock.advance(1_000)
    driver.resume("0.1/sleep/0")
    driver.claim().park(paid)
    clock.advance(4_000)
    driver.send("paid")

    assert outline(driver) == [
        ("paid", "completed", 0, 5_000),
        ("sleep", "completed", 0, 1_000),
        ("sleep", "unfinished", 0, 1_000),
    ]


def test_a_timeout_that_fires_ends_its_wait():
    """The timeout has no row of its own."""
    driver = StoreHarness().start_parked(message("paid", id="0/paid/3"), timer(500, "0/paid~timeout/0"))
    driver.harness.clock.advance(500)
    driver.resume("0/paid~timeout/0")

    assert outline(driver) == [("paid", "timed-out", 0, 500)]


def test_a_blocked_step_waits_until_the_resume():
    """Its next attempt begins there."""
    driver = StoreHarness().start_owned()
    driver.append(step("STARTED"), step("RETRIED", failure=ERROR, blocks=True))
    driver.park(operator("pay has failed"))
    blocked = outline(driver)
    driver.harness.clock.advance(7_000)
    driver.resume("operator")

    pay = read_rows(driver)[0]
    assert blocked == [("pay", "blocked", 0, None), ("blocked", "blocked", 0, None)]
    assert (pay.state, pay.attempt_began_at - pay.began_at) == ("retrying", 7_000)


def test_children_with_one_name_have_a_row_each_and_fail_before_their_parent_hears_of_it():
    """The edges and heads have what the log lacks."""
    driver = StoreHarness().start_owned()
    children = [driver.start_child(f"0.{task}/w/0@1") for task in range(3)]
    driver.park(child("0.0/w/0@1"))
    driver.harness.clock.advance(40)
    children[1].claim().append(event("EXECUTION_FAILED", ERROR))
    children[2].claim().park(operator())
    driver.harness.clock.advance(60)

    rows = read_rows(driver)
    refined = apply_children(rows, {each.ref.execution_id: each.head for each in children})

    assert [(row.state, row.text) for row in rows] == [
        ("running", ""),
        ("failed", "Timeout: no answer"),
        ("running", ""),
    ]
    assert [row.state for row in refined] == ["waiting", "failed", "blocked"]
    assert refined[1].ended_at - refined[1].began_at == 40


def test_a_child_that_a_later_run_has_taken_over_does_not_run_for_ever():
    """The run that started it has no edge any more."""
    driver = StoreHarness().start_owned()
    started = driver.start_child("ship")
    rows = read_rows(driver)
    started.claim().append(event("EXECUTION_FAILED", ERROR))

    assert [row.state for row in apply_children(rows, {started.ref.execution_id: started.head})] == ["failed"]


@pytest.mark.parametrize("name", [lambda n: "pay", "page-{}".format, lambda n: chr(0x4E00 + n)])
def test_folding_loses_no_row_and_shows_the_failure(name):
    """Rows may have one name, numbered names, or each its own."""
    driver = StoreHarness().start_owned()
    driver.append(step("COMPLETED"))
    (row,) = read_rows(driver)
    rows = [replace(row, seqs=(n,), name=name(n), state="failed" if n == 250 else "completed") for n in range(500)]

    lines = arrange(rows)

    inside = [each for line in lines for each in (line.rows if isinstance(line, RowGroup) else [line])]
    assert len(lines) <= LINES_MAX
    assert sorted(each.seq for each in inside) == list(range(500))
    assert [line.notable for line in lines if isinstance(line, RowGroup)] == [[rows[250]]]


def test_the_rows_of_a_task_stay_together():
    """So parallel branches stand side by side."""
    driver = StoreHarness().start_owned()
    commands = ["0/a/0", "0.0/a/0", "0.1/a/0", "0.0.0/b/0", "0.1/b/0", "0.0/c/0", "0/d/0"]
    driver.append(*(step("STARTED", command) for command in commands))

    assert [row.branch for row in arrange(read_rows(driver))] == ["0", "0.0", "0.0.0", "0.0", "0.1", "0.1", "0"]


def test_an_event_names_the_operator_who_caused_it():
    """Both the timeline and the list of events do."""
    cancel = replace(an_event("EXECUTION_CANCEL_REQUESTED", {"by": "request"}), actor="ada")
    timeline = Timeline()
    timeline.add(cancel)

    assert [row.remark for row in timeline.rows.values()] == ["by ada"]
    assert list(format_events([cancel])) == ["by request (by ada)"]


@pytest.mark.parametrize("kind", [*EventKind, "of-an-application"])
def test_the_timeline_accepts_events_with_any_payload(kind):
    """Owners may write any payload."""
    odd = '{"command":"0/a/0","type":[],"label":7,"at":"x","failure":{"type":1,"message":null},"ran_ms":-1}'
    for raw in ("[]", "7", "{}", '{"command":7,"key":[]}', '{"command":"","result":1e999}', odd, "[" * 20_000):
        timeline = Timeline()
        timeline.add(an_event(kind, RawJson(raw)))

        assert list_rows(timeline, a_head(), 0) or kind == "EXECUTION_STARTED"
