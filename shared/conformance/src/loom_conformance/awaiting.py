"""Parks for many children: they mark children as awaited, and only name what has changed."""

from __future__ import annotations

import json

from loom.errors import IllegalTransition, Invalid
from loom.kernel import calls as c
from loom.kernel.model.events import NewEvent
from loom.kernel.model.parks import answer_from_children
from loom_conformance.case import Suite
from loom_conformance.checks import check_equal, check_refused
from loom_conformance.harness import Execution, Harness
from loom_conformance.waits import awaited, child, message

SUITE = Suite("awaiting")


async def _start_family(harness: Harness, keys: str) -> tuple[Execution, dict[str, Execution]]:
    parent = await harness.start_owned()
    return parent, {key: await parent.start_child(key) for key in keys}


async def _read_answer(parent: Execution) -> set[str]:
    """Return the keys with which the supervisor would resume the parent, after a hint and in its sweep alike."""
    park = await parent.read_park()
    answer = answer_from_children(park.waits[0], {edge.child_key: edge for edge in park.edges})
    keys = answer.keys if answer else ()
    check_equal([due.keys for due in await parent.due("satisfied")], [keys] if keys else [], "the sweep")
    return set(keys)


async def _wake(parent: Execution) -> None:
    await parent.resume(None)
    await parent.claim()


@SUITE.case
async def any_awaited_child_answers_the_park(harness: Harness) -> None:
    """I17: the resume copies the outcomes of awaited children, and never that of another child."""
    parent, kids = await _start_family(harness, "abcx")
    await parent.park(awaited(), begun=("a", "b", "c"))
    await kids["x"].end()
    check_equal(await _read_answer(parent), set())

    await kids["a"].end(value=1)
    await kids["c"].end("EXECUTION_FAILED")
    check_equal(await _read_answer(parent), {"a", "c"})
    await parent.resume("children", "a", "c")

    *_, first, second, resumed = (json.loads(event.payload) for event in await parent.log())
    check_equal((first["key"], first["outcome"], second["key"], second["status"]), ("a", 1, "c", "failed"))
    check_equal((resumed["wait"], resumed["keys"]), ("children", ["a", "c"]))


@SUITE.case
async def marks_last_until_they_cease(harness: Harness) -> None:
    """A later park waits for the same children without naming them. Its event only has the keys that have changed."""
    parent, kids = await _start_family(harness, "abcd")
    await parent.park(awaited(), begun=("a", "b", "c"))
    await kids["a"].end()
    await parent.resume("children", "a")
    await parent.claim()

    await parent.park(awaited(), begun=("d",), ceased=("b",))

    park = json.loads((await parent.log())[-1].payload)
    check_equal((park["begun"], park["ceased"]), (["d"], ["b"]))
    await kids["b"].end()
    check_equal(await _read_answer(parent), set())
    await kids["c"].end()
    await kids["d"].end()
    check_equal(await _read_answer(parent), {"c", "d"})


@SUITE.case
async def a_wait_for_all_lasts_until_the_last_child(harness: Harness) -> None:
    """I40: a failure doesn't end it, and the park is read without the children that are still open."""
    parent, kids = await _start_family(harness, "abc")
    await parent.park(awaited("all"), begun=("a", "b", "c"))
    await kids["a"].end("EXECUTION_FAILED")
    check_equal((await _read_answer(parent), len((await parent.read_park()).edges)), (set(), 1))
    await check_refused(IllegalTransition, parent.resume("children", "a"))

    await kids["b"].end()
    await kids["c"].end()

    check_equal(await _read_answer(parent), {"a", "b", "c"})
    await parent.resume("children", "a", "b", "c")


@SUITE.case
async def a_failure_can_end_a_wait_for_all(harness: Harness) -> None:
    """I40: with `raise`, a child that is cancelled or fails answers the park, but not one that completes."""
    parent, kids = await _start_family(harness, "abc")
    await parent.park(awaited("all", "raise"), begun=("a", "b", "c"))
    await kids["a"].end()
    check_equal(await _read_answer(parent), set())
    await check_refused(IllegalTransition, parent.resume("children", "a"))

    await kids["b"].terminate()

    check_equal(await _read_answer(parent), {"b"})
    await parent.resume("children", "b")


@SUITE.case
async def a_resume_names_awaited_children_that_have_ended(harness: Harness) -> None:
    """I17: a resume is refused without keys, or with a child that is open, consumed, unknown or not awaited."""
    parent, kids = await _start_family(harness, "abcx")
    await parent.park(awaited(), begun=("a", "b", "c"))
    await kids["a"].end()
    await parent.resume("children", "a")
    await parent.claim()
    await parent.park(awaited())
    await kids["b"].end()
    await kids["x"].end()

    async with harness.check_unchanged(parent):
        for keys in ("", "bx", "bc", "ba", "bb", "b?"):
            await check_refused(IllegalTransition, parent.resume("children", *keys))


@SUITE.case
async def the_sweep_finds_a_child_that_ended_before_the_park(harness: Harness) -> None:
    """I38: also if a sweep has checked it while the parent ran, and the park doesn't name it."""
    parent, kids = await _start_family(harness, "ab")
    await parent.park(awaited(), begun=("a", "b"))
    await _wake(parent)
    await kids["a"].end()
    check_equal(await parent.due("satisfied"), [])

    await parent.park(awaited())

    check_equal(await _read_answer(parent), {"a"})


@SUITE.case
async def a_mark_makes_an_ignored_outcome_count_again(harness: Harness) -> None:
    """I38: a parent may await a child whose outcome it didn't need before."""
    parent, kids = await _start_family(harness, "a")
    await parent.append("STEP_COMPLETED", ignore_outcomes=("a",))

    await parent.park(awaited(), begun=("a",))
    await kids["a"].end()

    check_equal(await _read_answer(parent), {"a"})


@SUITE.case
async def the_next_link_awaits_no_child(harness: Harness) -> None:
    """I58: it inherits the edges without their marks, so it gets no outcome that it hasn't asked for."""
    parent, kids = await _start_family(harness, "ab")
    await parent.park(awaited(), begun=("a", "b"))
    await _wake(parent)
    following = await parent.continue_as_new()
    await following.claim()

    await following.park(awaited(), begun=("b",))
    await kids["a"].end()

    check_equal(await _read_answer(following), set())


@SUITE.case
async def a_park_that_no_child_could_answer_is_refused(harness: Harness) -> None:
    """It needs an awaited child, distinct keys of children, and no second wait for children."""
    parent, _ = await _start_family(harness, "ab")
    await parent.park(awaited(), begun=("a",))
    await _wake(parent)

    async with harness.check_unchanged(parent):
        await check_refused(Invalid, parent.park(awaited(), ceased=("a",)))
        await check_refused(IllegalTransition, parent.park(awaited(), begun=("unknown",)))
        await check_refused(Invalid, parent.park(awaited(), begun=("b",), ceased=("b",)))
        await check_refused(Invalid, parent.park(awaited(), child("b")))
        await check_refused(Invalid, parent.park(message("mail"), begun=("b",)))


@SUITE.case
async def marks_raise_the_replay_number_of_an_old_log(harness: Harness) -> None:
    """The log keeps its rules."""
    with harness.earlier_rules(4):
        parent, _ = await _start_family(harness, "a")
    rules = (await parent.head()).replay

    await parent.park(awaited(), begun=("a",))

    head = await parent.head()
    check_equal((head.replay, head.replay_rules), (5, rules))


@SUITE.case
async def why_counts_the_awaited_children_and_finds_circles(harness: Harness) -> None:
    """The explanation names the open children, and a parent that waits for all can be part of a circle."""
    parent, kids = await _start_family(harness, "abc")
    await kids["b"].claim()
    await kids["b"].attach("up", parent)
    await parent.park(awaited("all"), begun=("a", "b", "c"))
    await kids["a"].end()
    await kids["b"].park(child("up"))

    why = await harness.store.ask(c.ReadWhy(**parent.at))

    found = [(reason.code, reason.count, reason.total, reason.key) for reason in why.reasons if reason.code != "outbox"]
    children = [("children", 2, 3, None), ("child", None, None, "b"), ("child", None, None, "c")]
    check_equal(found, [("circle", None, None, None), *children])


@SUITE.case
async def an_owner_can_list_the_outcomes_that_wait(harness: Harness) -> None:
    """The list lacks children that are open, and those whose outcome is in the log or ignored."""
    parent, kids = await _start_family(harness, "edcba")
    for key in "edcb":
        await kids[key].end()

    await parent.append(NewEvent(kind="CHILD_OUTCOME", child_key="b"), ignore_outcomes=("c",))

    check_equal((await harness.store.ask(c.ReadOutcomes(**parent.at))).keys, ("d", "e"))
