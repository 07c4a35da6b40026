"""Audit and repair: a head that differs from its log is found, and rewritten only if the log is sound (I8)."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from loom.errors import Deleted, ExecutionPinned, Gone, IllegalTransition, NotFound, Stale
from loom.ids import Incarnation, Namespace, Token
from loom.kernel import calls as c
from loom.kernel.model.heads import Status
from loom.kernel.model.hints import ChildDone, ExecutionParked
from loom.kernel.model.log_digests import digest_log
from loom.kernel.model.raw_json import RawJson
from loom.stores.event_store import DamageHook
from loom_conformance.approvals import FOR_DECISION, decide_call, start_asking
from loom_conformance.case import Suite
from loom_conformance.checks import check, check_equal, check_refused
from loom_conformance.harness import Execution, Harness, event, mint
from loom_conformance.subject import NotReachable
from loom_conformance.waits import awaited, child, group, message, timer

SUITE = Suite("auditing")

AS_RUNNING: dict[str, Any] = {"status": Status.RUNNING, "park_seq": None, "waits": (), "wake_at": None}
"""The fields of a head that has missed its park."""


async def damage(execution: Execution, edges: dict[str, Any] | None = None, **head: Any) -> None:
    """Set fields of the head and of the edges to its parents, as manual SQL would."""
    hook = execution.harness.hook
    if not isinstance(hook, DamageHook):
        raise NotReachable("needs a test hook that can overwrite a head")
    await hook.overwrite(execution.ref, head, edges or {})


async def audit(execution: Execution, *, full: bool = False) -> c.AuditReport:
    """Audit the execution."""
    return await execution.store.ask(c.ReadAudit(**execution.at, full=full))


async def repair(execution: Execution) -> c.Repaired:
    """Ask for a repair of the execution."""
    return await execution.store.ask(c.Repair(**execution.seen))


async def check_findings(execution: Execution, *codes: str) -> None:
    """Check that an audit has exactly these findings."""
    report = await audit(execution)
    check_equal([finding.code for finding in report.findings], list(codes), f"the classes of {report.findings}")
    check_equal(report.verdict, "inconsistent" if codes else "consistent", "the verdict")


async def check_repaired(execution: Execution, *codes: str) -> None:
    """Check that an audit has these findings, that a repair closes them, and that a second one changes nothing."""
    await check_findings(execution, *codes)
    check_equal((await repair(execution)).outcome, "repaired")
    check_equal((await execution.store.ask(c.ReadPins(**execution.at))).items, (), "the pins")
    await check_findings(execution)
    async with execution.harness.check_unchanged(execution):
        check_equal((await repair(execution)).outcome, "consistent", "the second repair")


async def park_and_leave(execution: Execution, *waits: Any) -> Execution:
    """Park the execution and release its lease."""
    await execution.park(*waits)
    await execution.release()
    return execution


async def start_waiting(harness: Harness, **members: Any) -> Execution:
    """Start an execution that waits for a message and has no lease."""
    return await park_and_leave(await harness.start_owned(**members), message("paid"))


def _ids(findings: Iterable[c.AuditFinding]) -> list[str]:
    return [finding.name for finding in findings]


@SUITE.case
async def healthy_executions_audit_clean(harness: Harness) -> None:
    """Executions in every state are consistent, also those of engines with events of their own."""
    engine = await harness.start_unfenced()
    await engine.append(event("order.placed", [1], position=7), event("STEP_STARTED", "no object"))
    await engine.append(event("STEP_STARTED", {"command": "\ud800\x00", "type": "step"}))
    cancelled = await harness.start_owned()
    await cancelled.cancel()
    link = await harness.start_owned()
    await link.send("paid")
    await link.start_child("kid")
    following = await link.continue_as_new()
    starts = (harness.start, harness.start_owned, harness.start_parked, harness.start_runnable, harness.start_ended)
    executions = [engine, cancelled, link, following, *[await start() for start in starts]]
    incarnations = tuple(each.ref.incarnation for each in executions)

    for full in (False, False, True):
        audited = await harness.store.ask(c.Audit(namespace=harness.namespace, incarnations=incarnations, full=full))
        check_equal([(each.verdict, each.findings) for each in audited.items], [("consistent", ())] * len(executions))


@SUITE.case
async def an_audit_changes_nothing_and_returns_the_digest(harness: Harness) -> None:
    """An audit leaves the owner alone. Its digest is the hash chain over the events, however many audits read them."""
    execution = await harness.start_owned()
    await audit(execution)
    await execution.append(event("order.placed", RawJson('{"ü": 1.10}'), types=RawJson("[1]")))

    async with harness.check_unchanged(execution):
        report = await audit(execution)

    check_equal((report.seq, report.digest), (2, digest_log(await execution.log())))
    await execution.append("order.paid")


@SUITE.case
async def only_existing_executions_of_the_namespace_are_audited(harness: Harness) -> None:
    """A set leaves out tombstones, unknown incarnations and other namespaces. Alone they are refused."""
    kept, deleted, foreign = (
        await harness.start(),
        await harness.start_deleted(),
        await harness.start(namespace="other"),
    )
    incarnations = (Incarnation(1), deleted.ref.incarnation, foreign.ref.incarnation, kept.ref.incarnation)

    audited = await harness.store.ask(c.Audit(namespace=harness.namespace, incarnations=incarnations))

    check_equal([report.execution for report in audited.items], [kept.ref])
    await check_refused(Deleted, audit(deleted))
    await check_refused(NotFound, harness.store.ask(c.ReadAudit(**kept.at | {"execution_id": harness.mint_id()})))
    await check_refused(Gone, harness.store.ask(c.Repair(**kept.at, incarnation=Incarnation(1))))


@SUITE.case
async def a_stranded_execution_is_reopened(harness: Harness) -> None:
    """A head that has ended although its log hasn't is pinned, explained and reopened. The repair is recorded."""
    execution = await harness.start_owned()
    await execution.append(event("STEP_STARTED", {"command": "0/charge/0", "type": "step"}))
    wait = message("paid")
    before = await (await park_and_leave(execution, wait)).head()
    await damage(execution, status=Status.COMPLETED)

    (finding,) = (await audit(execution)).findings

    check_equal((finding.dangling_steps, finding.open_waits), (("0/charge/0",), (wait.id,)))
    await check_refused(ExecutionPinned, execution.delete())
    await check_refused(IllegalTransition, (await harness.start_owned()).attach("kid", execution))
    why = await harness.store.ask(c.ReadWhy(**execution.at))
    check(finding.evidence in why.sentence, "`why` names the finding")
    await check_repaired(execution, "stranded")
    check_equal(replace(await execution.head(), status_at=before.status_at), before, "the head")
    (record,) = (await audit(execution)).repairs
    check_equal((record.old_values or RawJson("{}")).parse()["head"]["status"], "completed", "the old status")
    check((await execution.send("paid")).resumed, "the message resumes it")


@SUITE.case
async def a_head_that_is_behind_gets_the_park_of_its_log(harness: Harness) -> None:
    """A repair writes the folded fields and announces the park. It keeps the token, the log and all other fields."""
    execution = await park_and_leave(await harness.start_owned(), timer(3_600_000))
    await harness.store.ask(c.SetNote(**execution.seen, note="mine"))
    before, log = await execution.head(), await execution.log()
    await damage(execution, **AS_RUNNING, last_seq=1, log_bytes=1)

    await check_repaired(execution, "head-behind")

    check_equal(replace(await execution.head(), status_at=before.status_at), before, "the head")
    check_equal(await execution.log(), log, "the log")
    hints = (each.hint for each in await harness.published_hints())
    parked = [hint for hint in hints if isinstance(hint, ExecutionParked) and hint.incarnation == before.incarnation]
    check(len(parked) >= 2, "the park is announced again")


@SUITE.case
async def a_message_that_a_wrong_head_missed_resumes_the_execution(harness: Harness) -> None:
    """A message that arrived while the head had missed its park doesn't wait for ever after the repair."""
    execution = await start_waiting(harness)
    await damage(execution, **AS_RUNNING)
    await execution.send("paid")

    await check_repaired(execution, "head-behind")

    await execution.claim()
    check((await execution.park(message("paid"))).answered_seq is not None, "the next park gets the message")


@SUITE.case
async def a_repair_never_lowers_a_token(harness: Harness) -> None:
    """A token that is behind is raised above all that were granted, with or without events. Others stay."""
    execution = await harness.start_owned()
    await execution.append("order.placed")
    await execution.release()
    await execution.claim()
    await execution.release()
    granted = execution.held_credential.token
    await damage(execution, last_position=5)
    await check_repaired(execution, "head-behind")
    check_equal((await execution.head()).token, granted, "the token after another repair")
    await damage(execution, token=Token(0))

    await check_repaired(execution, "token-behind")

    check((await execution.head()).token > granted, "the token is above the last grant")
    await check_refused(Stale, execution.append("late"))
    await execution.claim()


@SUITE.case
async def an_open_edge_gets_the_outcome_of_its_child(harness: Harness) -> None:
    """A repair copies the outcome to an edge that has missed it, and announces it."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await parent.park(child("kid"))
    await kid.claim()
    await kid.append(event("EXECUTION_COMPLETED", 42))
    before = await parent.edges()
    await damage(kid, edges={"status": "open", "outcome": None})

    await check_repaired(kid, "edge-behind")

    check_equal(await parent.edges(), before, "the edges")
    hints = (each.hint for each in await harness.published_hints())
    done = [hint for hint in hints if isinstance(hint, ChildDone) and hint.child_incarnation == kid.ref.incarnation]
    check(len(done) >= 2, "the end is announced again")


@SUITE.case
async def an_end_that_a_parent_has_consumed_is_not_reopened(harness: Harness) -> None:
    """A stranded child is reopened with its edge. If its parent has consumed the end, it is suspect instead."""
    parent = await harness.start_owned()
    first, second = await parent.start_child("first"), await parent.start_child("second")
    for kid in (first, second):
        await damage(kid, edges={"status": "completed", "outcome": RawJson("1")}, status=Status.COMPLETED)
    await parent.append(event("CHILD_OUTCOME", child_key="second"))

    await check_repaired(first, "stranded", "edge-behind")
    await check_findings(second, "suspect")

    check_equal((await parent.edges())["first"].status, "open", "the edge")
    check_equal((await repair(second)).outcome, "suspect")
    await harness.store.ask(c.AcceptFindings(**second.seen, reason="a test"))


@SUITE.case
async def a_repair_skips_a_live_lease(harness: Harness) -> None:
    """A repair changes nothing while a lease is live, and the owner can still write."""
    execution = await harness.start_owned()
    await damage(execution, last_position=5)
    await check_findings(execution, "head-behind")

    async with harness.check_unchanged(execution):
        check_equal((await repair(execution)).outcome, "leased")

    await execution.append("order.placed")
    await execution.release()
    await check_repaired(execution, "head-behind")


@SUITE.case
async def a_suspect_is_never_rewritten_but_can_be_accepted(harness: Harness) -> None:
    """A log that lacks events is no source for a repair. An acceptance closes the finding and removes the pin."""
    execution = await harness.start_ended()
    await damage(execution, last_seq=5)
    await check_findings(execution, "suspect")

    async with harness.check_unchanged(execution):
        check_equal((await repair(execution)).outcome, "suspect")
    await check_refused(ExecutionPinned, execution.delete())
    accepted = await harness.store.ask(c.AcceptFindings(**execution.seen, reason="restored without them"))

    check_equal([finding.evidence for finding in accepted.accepted], ["events 3 to 5 are missing"])
    report = await audit(execution, full=True)
    check_equal((report.verdict, report.repairs[0].reason), ("consistent", "restored without them"))
    await execution.delete()
    again = await execution.recreate()
    check_equal((await audit(again)).repairs, (), "the repairs of the next execution with this id")


@SUITE.case
async def a_suspect_finding_holds_back_the_repair_of_others(harness: Harness) -> None:
    """A sound finding can't be accepted, and isn't repaired while the execution has a suspect one."""
    first, second = await start_circle(harness)
    await damage(first, last_position=5)
    await check_findings(first, "head-behind", "suspect")

    async with harness.check_unchanged(first):
        check_equal((await repair(first)).outcome, "suspect")
    accepted = await harness.store.ask(c.AcceptFindings(**first.seen, reason="a test"))

    check_equal([finding.code for finding in accepted.left], ["head-behind"])
    await check_repaired(first, "head-behind")
    await second.terminate()


async def start_circle(harness: Harness, *beside: Any) -> tuple[Execution, Execution]:
    """Start two executions that attach each other before either parks. The second also waits for `beside`."""
    first, second = await harness.start_owned(), await harness.start_owned()
    await first.attach("other", second)
    await second.attach("other", first)
    return await park_and_leave(first, child("other")), await park_and_leave(second, child("other"), *beside)


@SUITE.case
async def a_circle_of_waits_is_found_until_it_is_broken(harness: Harness) -> None:
    """Executions that wait for each other are suspect, but not one that only waits for them."""
    outside = await harness.start_owned()
    first, second = await start_circle(harness)
    await outside.attach("first", first)
    await outside.park(child("first"))

    (finding,) = (await audit(first)).findings

    ids = (first.ref.execution_id, second.ref.execution_id, first.ref.execution_id)
    check(finding.evidence.endswith(" › ".join(ids)), "the evidence names the circle")
    await check_findings(outside)
    await second.terminate()
    await check_findings(first)


@SUITE.case
async def a_circle_through_awaited_children_is_found(harness: Harness) -> None:
    """A park that doesn't name its children is part of a circle once no other child can answer it."""
    first, second = await harness.start_owned(), await harness.start_owned()
    await first.attach("other", second)
    await second.attach("other", first)
    kid = await second.start_child("kid")
    await first.park(child("other"))
    await second.park(awaited(), begun=("other", "kid"))
    await check_findings(first)

    await kid.end()
    await second.resume("children", "kid")
    await second.claim()
    await second.park(awaited())

    (finding,) = (await audit(first)).findings
    check(second.ref.execution_id in finding.evidence, "the evidence names the circle")


@SUITE.case
async def a_circle_that_something_can_end_is_no_finding(harness: Harness) -> None:
    """A timer ends a circle, and so does a member of a group that may fail."""
    timed = await start_circle(harness, timer(3_600_000))
    first, second = await harness.start_owned(), await harness.start_owned()
    await first.attach("other", second)
    await second.attach("other", first)
    await second.start_child("kid")
    await first.park(child("other"))
    await second.park(group("other", "kid"))

    for execution in (*timed, first, second):
        await check_findings(execution)


@SUITE.case
async def an_event_of_a_newer_server_is_not_checked(harness: Harness) -> None:
    """An old server neither reports nor repairs a log with an event that it doesn't know."""
    execution = await start_waiting(harness)
    await harness.hook.append_stamped(execution.ref, "EXECUTION_REWOUND")
    await damage(execution, status=Status.RUNNING, last_position=5)

    async with harness.check_unchanged(execution):
        check_equal((await audit(execution)).verdict, "unchecked")
        check_equal((await repair(execution)).outcome, "unchecked")


@SUITE.case
async def pages_cover_a_namespace_and_findings_are_listed(harness: Harness) -> None:
    """Pages visit each execution once and read each event once. Open findings are listed, and are a need."""
    namespace = Namespace(mint("audited"))
    executions = [await start_waiting(harness, namespace=namespace) for _ in range(3)]
    await damage(executions[2], **AS_RUNNING)
    wanted = [executions[2].ref.execution_id]

    for full, events in ((False, 6), (False, 0), (True, 6)):
        first = await harness.store.ask(c.AuditNamespace(namespace=namespace, limit=2, full=full))
        last = await harness.store.ask(c.AuditNamespace(namespace=namespace, limit=2, full=full, cursor=first.cursor))
        check_equal((first.executions, last.executions, first.events + last.events, last.cursor), (2, 1, events, None))
        check_equal(_ids(first.findings + last.findings), wanted, "the findings")

    check_equal(_ids((await harness.store.ask(c.ListFindings(namespace=namespace))).items), wanted, "the list")
    needs = [need for need in (await harness.store.ask(c.ListNeeds())).items if need.namespace == namespace]
    check_equal([need.oldest for need in needs if need.code == "finding"], [(executions[2].ref,)], "the needs")
    await repair(executions[2])
    check_equal((await harness.store.ask(c.ListFindings(namespace=namespace))).items, (), "the list after the repair")
    for execution in executions:
        await execution.terminate()


@SUITE.case
async def a_repair_restores_the_replay_number(harness: Harness) -> None:
    """Otherwise the approvals of an old log would stay open after its end."""
    with harness.earlier_rules(4):
        asking = await park_and_leave(await start_asking(harness), FOR_DECISION)
        parent = await harness.start_owned()
    await parent.start_child("kid")
    await parent.park(awaited(), begun=("kid",))
    await parent.release()

    for execution in (asking, parent):
        before = await execution.head()
        await damage(execution, replay=before.replay_rules, rules=None)

        await check_repaired(execution, "head-behind")
        check_equal(await execution.head(), before)


@SUITE.case
async def a_park_whose_children_have_lost_their_marks_is_resumed(harness: Harness) -> None:
    """No child could answer it. Its next owner can name the children instead."""
    parent = await harness.start_owned()
    kid = await parent.start_child("kid")
    await parent.park(awaited(), begun=("kid",))
    await parent.release()
    await check_findings(parent)

    await damage(kid, edges={"awaited": False})

    await check_repaired(parent, "head-behind")
    check_equal((await parent.head()).status, Status.RUNNING)


@SUITE.case
async def a_repair_opens_the_approvals_that_a_wrong_end_has_closed(harness: Harness) -> None:
    """Otherwise the execution would wait for ever."""
    execution = await park_and_leave(await start_asking(harness), FOR_DECISION)
    await damage(execution, status=Status.FAILED)

    check_equal((await repair(execution)).outcome, "repaired")

    check_equal((await execution.store.ask(decide_call(execution))).status, "decided")
    await check_findings(execution)
