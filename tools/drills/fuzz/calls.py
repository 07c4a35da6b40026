"""A successful call for each operation, with the state that it needs."""

from __future__ import annotations

import hashlib
from typing import Any

from loom.client.http import timers as t
from loom.ids import Instant, Sequence
from loom.kernel import calls as c
from loom.kernel.model.gates import FEATURES, NEWEST_RULES
from loom.kernel.model.raw_json import RawJson
from loom.kernel.schedules.firing_plans import plan_firing
from loom.stores.timer_store import WAKE, ReadTimers, Redrive, Retire, Schedule, TimerKey
from loom_conformance.approvals import decide_call, start_asking
from loom_conformance.debts import start_owing
from loom_conformance.expiring import read_logs, select_completed
from loom_conformance.harness import LEASE_MS, WORKFLOW, Execution, Harness, event, mint, mint_budget, mint_grant_secret
from loom_conformance.jobs import exchange_call, start_begun
from loom_conformance.requests import ID, start_asked, start_replied
from loom_conformance.reruns import start_failed
from loom_conformance.rollouts import address_rollout, choose
from loom_conformance.waits import message
from loom_servicekit.background.retries import poll
from tools.drills.fuzz import retention_calls  # noqa: F401 - adds its makers
from tools.drills.fuzz.makers import MAKERS as MAKERS
from tools.drills.fuzz.makers import makes

# --- the event store: starting and owning -----------------------------------------------------------------------------


@makes(c.Start)
async def _start(harness: Harness) -> c.Start:
    return harness.start_call()


@makes(c.Claim)
async def _claim(harness: Harness) -> c.Claim:
    execution = await harness.start()
    return execution.claim_call(token=(await execution.head()).token)


@makes(c.ClaimRunnable)
async def _claim_runnable(harness: Harness) -> c.ClaimRunnable:
    workflows = ((await (await harness.start()).head()).workflow_key,)
    return c.ClaimRunnable(
        namespace=harness.namespace,
        queue=harness.queue,
        workflows=workflows,
        max=1,
        grant_secret=mint_grant_secret(),
        owner="one",
    )


@makes(c.ExchangeJobs)
async def _exchange_jobs(harness: Harness) -> c.ExchangeJobs:
    ended = await start_begun(harness)
    await harness.start()
    return exchange_call(harness, ended, room=1)


@makes(c.Renew)
async def _renew(harness: Harness) -> c.Renew:
    execution = await harness.start_owned()
    return c.Renew(**execution.as_owner, ttl_ms=LEASE_MS)


@makes(c.RenewBatch)
async def _renew_batch(harness: Harness) -> c.RenewBatch:
    execution = await harness.start_owned()
    return c.RenewBatch(namespace=harness.namespace, credentials=(execution.held_credential,), ttl_ms=LEASE_MS)


@makes(c.ReadNews)
async def _read_news(harness: Harness) -> c.ReadNews:
    own = (await harness.start_owned()).held_credential
    watched = c.Watched(execution_id=own.execution_id, incarnation=own.incarnation, token=own.token)
    return c.ReadNews(namespace=harness.namespace, items=(watched,))


@makes(c.Release)
async def _release(harness: Harness) -> c.Release:
    return c.Release(**(await harness.start_owned()).as_owner)


@makes(c.Evict)
async def _evict(harness: Harness) -> c.Evict:
    execution = await harness.start_owned()
    return c.Evict(**execution.seen, token=execution.held_credential.token)


# --- writing ----------------------------------------------------------------------------------------------------------


@makes(c.Append)
async def _append(harness: Harness) -> c.Append:
    return (await harness.start_owned()).append_call("order.placed")


@makes(c.AppendBatch)
async def _append_batch(harness: Harness) -> c.AppendBatch:
    execution = await harness.start_owned()
    item = c.AppendItem(
        execution_id=execution.ref.execution_id, credential=execution.held_credential, events=(event("A"),)
    )
    return c.AppendBatch(namespace=harness.namespace, batch_id=mint(), items=(item,))


@makes(c.AppendIfUnchanged)
async def _append_if_unchanged(harness: Harness) -> c.AppendIfUnchanged:
    return c.AppendIfUnchanged(**(await harness.start()).seen, kind="ANNOTATED")


@makes(c.Park)
async def _park(harness: Harness) -> c.Park:
    return (await harness.start_owned()).park_call(message("paid"))


@makes(c.StartChild)
async def _start_child(harness: Harness) -> c.StartChild:
    return (await harness.start_owned()).child_call("a")


@makes(c.StartChildren)
async def _start_children(harness: Harness) -> c.StartChildren:
    return (await harness.start_owned()).children_call("a", "b")


@makes(c.CancelChildren)
async def _cancel_children(harness: Harness) -> c.CancelChildren:
    parent = await harness.start_owned()
    await parent.start_child("a")
    return c.CancelChildren(**parent.as_owner, keys=("a",), reason="its parent was cancelled")


@makes(c.CancelUnbegun)
async def _cancel_unbegun(harness: Harness) -> c.CancelUnbegun:
    run = (await harness.start()).ref
    items = (c.SeenRun(execution_id=run.execution_id, incarnation=run.incarnation),)
    return c.CancelUnbegun(namespace=harness.namespace, items=items, reason="the newsletter is outdated")


@makes(c.RunNow)
async def _run_now(harness: Harness) -> c.RunNow:
    return c.RunNow(**(await harness.start(delay_ms=3_600_000)).seen)


@makes(c.ListUpcoming)
async def _list_upcoming(harness: Harness) -> c.ListUpcoming:
    await harness.start(workflow="remind", delay_ms=3_600_000)
    return c.ListUpcoming(namespace=harness.namespace, kind="scheduled", workflow="remind", limit=1)


@makes(c.Attach)
async def _attach(harness: Harness) -> c.Attach:
    return (await harness.start_owned()).attach_call("a", await harness.start())


@makes(c.ContinueAsNew)
async def _continue_as_new(harness: Harness) -> c.ContinueAsNew:
    return (await harness.start_owned()).continue_call()


@makes(c.Send)
async def _send(harness: Harness) -> c.Send:
    execution = await harness.start()
    return c.Send(**execution.at, chain=execution.chain.chain, message_id=mint(), name="paid")


# --- requests and approvals -------------------------------------------------------------------------------------------


@makes(c.ReadReply)
async def _read_reply(harness: Harness) -> c.ReadReply:
    return c.ReadReply(**(await start_replied(harness)).at, message_id=ID)


@makes(c.WithdrawMessage)
async def _withdraw_message(harness: Harness) -> c.WithdrawMessage:
    return c.WithdrawMessage(**(await start_asked(harness)).at, message_id=ID)


@makes(c.ListApprovals)
async def _list_approvals(harness: Harness) -> c.ListApprovals:
    return c.ListApprovals(**(await start_asking(harness, show={"cents": 900}, schema={"type": "boolean"})).at)


@makes(c.Decide)
async def _decide(harness: Harness) -> c.Decide:
    return decide_call(await start_asking(harness))


# --- resuming and ending ----------------------------------------------------------------------------------------------


async def park_on_message(harness: Harness) -> Execution:
    """Return an execution that waits for a message, which nobody sends."""
    return await harness.start_parked(message("paid"))


@makes(c.Resume)
async def _resume(harness: Harness) -> c.Resume:
    return (await park_on_message(harness)).resume_call(None)


@makes(c.AcquireIfParked)
async def _acquire(harness: Harness) -> c.AcquireIfParked:
    execution = await park_on_message(harness)
    return execution.acquire_call(token=(await execution.head()).token)


@makes(c.Cancel)
async def _cancel(harness: Harness) -> c.Cancel:
    execution = await harness.start()
    return c.Cancel(**execution.at, chain=execution.chain.chain)


@makes(c.Terminate)
async def _terminate(harness: Harness) -> c.Terminate:
    return c.Terminate(**(await harness.start()).seen)


@makes(c.Fail)
async def _fail(harness: Harness) -> c.Fail:
    return c.Fail(**(await harness.start()).seen, failure=RawJson('"why"'))


@makes(c.Rerun)
async def _rerun(harness: Harness) -> c.Rerun:
    return c.Rerun(**(await start_failed(harness)).seen, dry_run=True)


@makes(c.RerunTogether)
async def _rerun_together(harness: Harness) -> c.RerunTogether:
    failed = (await start_failed(harness)).ref
    item = c.RerunItem(execution_id=failed.execution_id, incarnation=failed.incarnation, keep_names=("refund",))
    return c.RerunTogether(namespace=harness.namespace, items=(item,))


@makes(c.Delete)
async def _delete(harness: Harness) -> c.Delete:
    return c.Delete(**(await harness.start_ended()).seen)


@makes(c.ExportExecutions)
async def _export(harness: Harness) -> c.ExportExecutions:
    ended = await harness.start_ended()
    return c.ExportExecutions(namespace=harness.namespace, incarnations=(ended.ref.incarnation,))


@makes(c.MarkArchived)
async def _mark_archived(harness: Harness) -> c.MarkArchived:
    execution = await harness.start_ended()
    return c.MarkArchived(**execution.seen, seq=(await execution.head()).last_seq)


@makes(c.ListEndedWorkflows)
async def _list_ended_workflows(harness: Harness) -> c.ListEndedWorkflows:
    return c.ListEndedWorkflows(namespace=(await harness.start_ended()).ref.namespace)


@makes(c.ListEnded)
async def _list_ended(harness: Harness) -> c.ListEnded:
    await harness.start_ended()
    return c.ListEnded(**select_completed(harness), limit=1)


@makes(c.CountEnded)
async def _count_ended(harness: Harness) -> c.CountEnded:
    return c.CountEnded(**select_completed(harness))


@makes(c.DeleteEnded)
async def _delete_ended(harness: Harness) -> c.DeleteEnded:
    logs = await read_logs(await harness.start_ended())
    return c.DeleteEnded(namespace=harness.namespace, items=logs, reason="the default rule")


@makes(c.Postpone)
async def _postpone(harness: Harness) -> c.Postpone:
    return c.Postpone(namespace=harness.namespace, items=await read_logs(await harness.start_ended()))


@makes(c.ListErasable)
async def _list_erasable(harness: Harness) -> c.ListErasable:
    await harness.start_ended(subject="customer-17")
    return c.ListErasable(namespace=harness.namespace, subject="customer-17", requested_at=await harness.now(), limit=1)


@makes(c.EraseExecutions)
async def _erase_executions(harness: Harness) -> c.EraseExecutions:
    logs = await read_logs(await harness.start_ended())
    return c.EraseExecutions(namespace=harness.namespace, requested_at=await harness.now(), items=logs)


@makes(c.EraseValues)
async def _erase_values(harness: Harness) -> c.EraseValues:
    return c.EraseValues(namespace=harness.namespace, digests=("5e" * 32,))


@makes(c.Purge)
async def _purge(harness: Harness) -> c.Purge:
    return c.Purge()


@makes(c.ListDebts)
async def _list_debts(harness: Harness) -> c.ListDebts:
    return c.ListDebts(**(await start_owing(harness)).at)


@makes(c.DismissDebts)
async def _dismiss_debts(harness: Harness) -> c.DismissDebts:
    return c.DismissDebts(**(await start_owing(harness)).seen, reason="refunded by hand")


@makes(c.SetPause)
async def _set_pause(harness: Harness) -> c.SetPause:
    reason = "the carrier is down"
    return c.SetPause(namespace=harness.namespace, scope="step", name="ship", reason=reason, duration_ms=7_200_000)


@makes(c.LiftPause)
async def _lift_pause(harness: Harness) -> c.LiftPause:
    pause = await harness.store.ask(await _set_pause(harness))
    return c.LiftPause(namespace=pause.namespace, scope=pause.scope, name=pause.name)


@makes(c.ListPauses)
async def _list_pauses(harness: Harness) -> c.ListPauses:
    await harness.store.ask(await _set_pause(harness))
    return c.ListPauses(namespace=harness.namespace)


@makes(c.AddHold)
async def _add_hold(harness: Harness) -> c.AddHold:
    pause = await harness.store.ask(await _set_pause(harness))
    return c.AddHold(**(await harness.start_owned()).as_owner, pause=pause.number)


@makes(c.ReadHolds)
async def _read_holds(harness: Harness) -> c.ReadHolds:
    hold = await _add_hold(harness)
    await harness.store.ask(hold)
    return c.ReadHolds(namespace=hold.namespace, execution_id=hold.execution_id)


@makes(c.SetPin)
async def _set_pin(harness: Harness) -> c.SetPin:
    return c.SetPin(**(await harness.start()).seen, owner="ada", reason="looks into it")


@makes(c.RemovePin)
async def _remove_pin(harness: Harness) -> c.RemovePin:
    pin = await _set_pin(harness)
    await harness.store.ask(pin)
    return c.RemovePin(
        namespace=pin.namespace, execution_id=pin.execution_id, incarnation=pin.incarnation, owner=pin.owner
    )


@makes(c.Migrate)
async def _migrate(harness: Harness) -> c.Migrate:
    return c.Migrate(**(await harness.start()).seen, last_seq=Sequence(1), code_version="2")


@makes(c.SetNote)
async def _set_note(harness: Harness) -> c.SetNote:
    return c.SetNote(**(await harness.start()).seen, note="Ada looks into it")


@makes(c.SetMeta)
async def _set_meta(harness: Harness) -> c.SetMeta:
    return c.SetMeta(
        **(await harness.start_owned()).as_owner, meta=RawJson("1"), name="nightly", tags=("a",), state="b"
    )


@makes(c.ReadMeta)
async def _read_meta(harness: Harness) -> c.ReadMeta:
    execution = await harness.start_owned()
    await execution.set_meta(1)
    return c.ReadMeta(**execution.at)


@makes(c.PutTranscript)
async def _put_transcript(harness: Harness) -> c.PutTranscript:
    return c.PutTranscript(**(await harness.start_owned()).as_owner, ref="turns/1", data=b"data")


async def _store_transcript(harness: Harness) -> Execution:
    execution = await harness.start_owned()
    await execution.put_transcript("turns/1")
    return execution


@makes(c.ReadTranscript)
async def _read_transcript(harness: Harness) -> c.ReadTranscript:
    return c.ReadTranscript(**(await _store_transcript(harness)).at, ref="turns/1")


@makes(c.DeleteTranscript)
async def _delete_transcript(harness: Harness) -> c.DeleteTranscript:
    return c.DeleteTranscript(**(await _store_transcript(harness)).as_owner, ref="turns/1")


@makes(c.ListTranscripts)
async def _list_transcripts(harness: Harness) -> c.ListTranscripts:
    return c.ListTranscripts(**(await _store_transcript(harness)).at)


@makes(c.AddReport)
async def _report(harness: Harness) -> c.AddReport:
    return c.AddReport(**(await harness.start_owned()).as_owner, step="answer", start=0, values=RawJson("[1]"))


@makes(c.RequestPermit)
async def _request_permit(harness: Harness) -> c.RequestPermit:
    return c.RequestPermit(**(await harness.start_owned()).as_owner, rate="stripe", interval_us=10_000)


@makes(c.CheckTickets)
async def _check_tickets(harness: Harness) -> c.CheckTickets:
    return c.CheckTickets(**(await harness.start_owned()).as_owner, with_uncalled=True)


@makes(c.CallTickets)
async def _call_tickets(harness: Harness) -> c.CallTickets:
    return c.CallTickets(namespace=(await harness.start()).ref.namespace, rate="stripe")


@makes(c.ListDueWaitlists)
async def _list_due_waitlists(harness: Harness) -> c.ListDueWaitlists:
    return c.ListDueWaitlists(limit=1)


async def _start_spending(harness: Harness) -> Execution:
    execution = await harness.start_owned()
    await execution.declare()
    await execution.reserve("0.05")
    return execution


@makes(c.DeclareBudgets)
async def _declare_budgets(harness: Harness) -> c.DeclareBudgets:
    return c.DeclareBudgets(**(await harness.start_owned()).as_owner, budgets=(mint_budget(),))


@makes(c.Reserve)
async def _reserve(harness: Harness) -> c.Reserve:
    execution = await _start_spending(harness)
    return c.Reserve(**execution.as_owner, reservation=1, shares=execution.list_shares("0.05"))


@makes(c.Settle)
async def _settle(harness: Harness) -> c.Settle:
    execution = await _start_spending(harness)
    return c.Settle(**execution.as_owner, settlements=execution.list_settlements("0.012"))


@makes(c.SetBudget)
async def _set_budget(harness: Harness) -> c.SetBudget:
    (budget,) = (await _start_spending(harness)).budgets
    return c.SetBudget(namespace=harness.namespace, budget_id=budget.id, amount="20")


@makes(c.ListBudgets)
async def _list_budgets(harness: Harness) -> c.ListBudgets:
    return c.ListBudgets(**(await _start_spending(harness)).at)


@makes(c.PutValue)
async def _put_value(harness: Harness) -> c.PutValue:
    return c.PutValue(namespace=harness.namespace, digest=hashlib.sha256(b"data").hexdigest(), data=b"data")


@makes(c.ReadValue)
async def _read_value(harness: Harness) -> c.ReadValue:
    stored = await _put_value(harness)
    await harness.store.ask(stored)
    return c.ReadValue(namespace=stored.namespace, digest=stored.digest)


# --- leader leases and the fleet --------------------------------------------------------------------------------------


@makes(c.AcquireLeadership)
async def _acquire_leadership(harness: Harness) -> c.AcquireLeadership:
    return c.AcquireLeadership(name=mint("leader_lease"), owner="one", term=0, ttl_ms=LEASE_MS)


@makes(c.ResignLeadership)
async def _resign_leadership(harness: Harness) -> c.ResignLeadership:
    leader_lease = await harness.store.ask(await _acquire_leadership(harness))
    return c.ResignLeadership(name=leader_lease.name, owner="one", term=leader_lease.term)


@makes(c.ReadLeaderLease)
async def _read_leader_lease(harness: Harness) -> c.ReadLeaderLease:
    return c.ReadLeaderLease(name=(await _resign_leadership(harness)).name)


@makes(c.Heartbeat)
async def _heartbeat(harness: Harness) -> c.Heartbeat:
    return c.Heartbeat(instance=mint("node"), role="worker", version="1", features=FEATURES)


@makes(c.SwitchFeature)
async def _switch_feature(harness: Harness) -> c.SwitchFeature:
    return c.SwitchFeature(name=NEWEST_RULES, on=False)


# --- reading ----------------------------------------------------------------------------------------------------------


def reads(call: type[Any]) -> None:
    """Register a call that takes only the address of an execution."""

    @makes(call)
    async def _(harness: Harness) -> Any:
        return call(**(await park_on_message(harness)).at)


for _call in (c.ReadHead, c.ReadEvents, c.ReadPark, c.ReadInbox, c.ReadChildren, c.ReadOutcomes, c.ReadPins, c.ReadWhy):
    reads(_call)
reads(c.ReadStory)
reads(c.DescribeExecution)
reads(c.ReadOwnership)


@makes(c.ListExecutions)
async def _list_executions(harness: Harness) -> c.ListExecutions:
    return c.ListExecutions(namespace=harness.namespace)


@makes(c.SearchInputs)
async def _search_inputs(harness: Harness) -> c.SearchInputs:
    await harness.start(input=RawJson('["ada@example.com"]'))
    return c.SearchInputs(namespace=harness.namespace, text="ada@example.com", limit=1)


@makes(c.ReadExcerpts)
async def _read_excerpts(harness: Harness) -> c.ReadExcerpts:
    started = await harness.start(input=RawJson('["ada@example.com"]'))
    return c.ReadExcerpts(namespace=harness.namespace, incarnations=(started.ref.incarnation,))


@makes(c.CountExecutions)
async def _count_executions(harness: Harness) -> c.CountExecutions:
    return c.CountExecutions(namespace=harness.namespace)


@makes(c.DescribeWorkflows)
async def _describe_workflows(harness: Harness) -> c.DescribeWorkflows:
    schema = RawJson('{"type":"object","properties":{"name":{"type":"string"}},"x-positional":["name"]}')
    item = c.WorkflowDescription(workflow=WORKFLOW, code_version="0", description="Greet.", input_schema=schema)
    return c.DescribeWorkflows(namespace=harness.namespace, queue=harness.queue, items=(item,))


@makes(c.SetRollout)
async def _set_rollout(harness: Harness) -> c.SetRollout:
    await choose(harness, "1")
    return c.SetRollout(**address_rollout(harness), code_version="2", percent=10, force=True)


@makes(c.RollBack)
async def _roll_back(harness: Harness) -> c.RollBack:
    await harness.store.ask(await _set_rollout(harness))
    return c.RollBack(**address_rollout(harness), force=True)


@makes(c.UnsetRollout)
async def _unset_rollout(harness: Harness) -> c.UnsetRollout:
    return c.UnsetRollout(**address_rollout(harness))


@makes(c.ReadRollout)
async def _read_rollout(harness: Harness) -> c.ReadRollout:
    await harness.store.ask(await _set_rollout(harness))
    return c.ReadRollout(**address_rollout(harness))


@makes(c.FollowRollout)
async def _follow_rollout(harness: Harness) -> c.FollowRollout:
    execution = await harness.start(code_version=None)
    await choose(harness, "1")
    return c.FollowRollout(**execution.seen)


@makes(c.ListWorkers)
async def _list_workers(harness: Harness) -> c.ListWorkers:
    await _list_workflows(harness)
    return c.ListWorkers(namespace=harness.namespace, queue=harness.queue)


@makes(c.ListWorkflows)
async def _list_workflows(harness: Harness) -> c.ListWorkflows:
    await harness.store.ask(await _describe_workflows(harness))
    await harness.store.ask(await _claim_runnable(harness))
    call = c.ListWorkflows(namespace=harness.namespace, queue=harness.queue)

    async def is_listed() -> bool:
        return bool((await harness.store.ask(call)).items)

    await poll(is_listed, every_s=0.01, within_s=5)  # a store records a poll after its response
    return call


@makes(c.ListNamespaces)
async def _list_namespaces(harness: Harness) -> c.ListNamespaces:
    return c.ListNamespaces()


@makes(c.ListNeeds)
async def _list_needs(harness: Harness) -> c.ListNeeds:
    return c.ListNeeds()


@makes(c.ListNamespaceNeeds)
async def _list_namespace_needs(harness: Harness) -> c.ListNamespaceNeeds:
    return c.ListNamespaceNeeds(namespace=harness.namespace)


@makes(c.ListFailures)
async def _list_failures(harness: Harness) -> c.ListFailures:
    await (await harness.start_owned()).end("EXECUTION_FAILED", {"type": "CardDeclined", "message": "no funds"})
    return c.ListFailures(namespace=harness.namespace, limit=1)


@makes(c.ListFailed)
async def _list_failed(harness: Harness) -> c.ListFailed:
    (group,) = (await harness.store.ask(await _list_failures(harness))).items
    return c.ListFailed(namespace=harness.namespace, cause=group.cause, limit=1)


@makes(c.PauseQueue)
async def _pause_queue(harness: Harness) -> c.PauseQueue:
    return c.PauseQueue(namespace=harness.namespace, queue=harness.queue)


@makes(c.ResumeQueue)
async def _resume_queue(harness: Harness) -> c.ResumeQueue:
    return c.ResumeQueue(namespace=harness.namespace, queue=harness.queue)


def _name_limited_queue(harness: Harness) -> str:
    """Return a queue for limits. In the harness's own, a random total would refuse the claims of later drafts."""
    return f"{harness.queue}-limited"


@makes(c.SetLimit)
async def _set_limit(harness: Harness) -> c.SetLimit:
    return c.SetLimit(namespace=harness.namespace, queue=_name_limited_queue(harness), group="acme", running=5)


@makes(c.UnsetLimit)
async def _unset_limit(harness: Harness) -> c.UnsetLimit:
    return c.UnsetLimit(namespace=harness.namespace, queue=_name_limited_queue(harness), group="acme")


@makes(c.ListLimits)
async def _list_limits(harness: Harness) -> c.ListLimits:
    await harness.store.ask(await _set_limit(harness))
    return c.ListLimits(namespace=harness.namespace, queue=_name_limited_queue(harness))


@makes(c.ReadLoad)
async def _read_load(harness: Harness) -> c.ReadLoad:
    await harness.start_owned()
    await harness.start()
    return c.ReadLoad(namespace=harness.namespace, queue=harness.queue)


@makes(c.DeclareLimits)
async def _declare_limits(harness: Harness) -> c.DeclareLimits:
    limit = c.DeclaredLimit(workflow="export", group="*", running=2)
    queue = _name_limited_queue(harness)
    return c.DeclareLimits(namespace=harness.namespace, queue=queue, workflows=("export",), limits=(limit,))


@makes(c.ListQueues)
async def _list_queues(harness: Harness) -> c.ListQueues:
    return c.ListQueues()


@makes(c.ListDue)
async def _list_due(harness: Harness) -> c.ListDue:
    return c.ListDue(kind="overdue")


@makes(c.ReadStore)
async def _read_store(harness: Harness) -> c.ReadStore:
    return c.ReadStore()


# --- audit and repair -------------------------------------------------------------------------------------------------


@makes(c.ReadAudit)
async def _read_audit(harness: Harness) -> c.ReadAudit:
    return c.ReadAudit(**(await park_on_message(harness)).at)


@makes(c.Audit)
async def _audit(harness: Harness) -> c.Audit:
    return c.Audit(namespace=harness.namespace, incarnations=((await harness.start_ended()).ref.incarnation,))


@makes(c.AuditNamespace)
async def _audit_namespace(harness: Harness) -> c.AuditNamespace:
    return c.AuditNamespace(namespace=harness.namespace, limit=1)


@makes(c.AuditStore)
async def _audit_store(harness: Harness) -> c.AuditStore:
    return c.AuditStore(limit=1)


@makes(c.AuditNext)
async def _audit_next(harness: Harness) -> c.AuditNext:
    return c.AuditNext(lane="live", limit=10)


@makes(c.ListFindings)
async def _list_findings(harness: Harness) -> c.ListFindings:
    return c.ListFindings(namespace=harness.namespace)


@makes(c.ListAllFindings)
async def _list_all_findings(harness: Harness) -> c.ListAllFindings:
    return c.ListAllFindings()


@makes(c.Repair)
async def _repair(harness: Harness) -> c.Repair:
    return c.Repair(**(await park_on_message(harness)).seen)


@makes(c.AcceptFindings)
async def _accept_findings(harness: Harness) -> c.AcceptFindings:
    return c.AcceptFindings(**(await harness.start()).seen, reason="restored without its last events")


@makes(c.AcceptRow)
async def _accept_row(harness: Harness) -> c.AcceptRow:
    return c.AcceptRow(row=0, reason="left over from a restore")


# --- schedules --------------------------------------------------------------------------------------------------------


async def _nightly(harness: Harness) -> dict[str, Any]:
    call = await _set_schedule(harness)
    await harness.store.ask(call)
    return {"namespace": call.namespace, "name": call.name}


@makes(c.SetSchedule)
async def _set_schedule(harness: Harness) -> c.SetSchedule:
    timing, start = (
        c.Timing(cron="0 3 * * *", zone="Europe/Berlin"),
        c.StartIfAbsent(workflow=WORKFLOW, queue=harness.queue),
    )
    return c.SetSchedule(namespace=harness.namespace, name=mint("nightly"), timing=timing, start=start)


@makes(c.DeclareSchedules)
async def _declare_schedules(harness: Harness) -> c.DeclareSchedules:
    like = await _set_schedule(harness)
    item = c.DeclaredSchedule(name=like.name, timing=like.timing, start=like.start)
    return c.DeclareSchedules(namespace=harness.namespace, items=(item,))


@makes(c.BackfillSchedule)
async def _backfill_schedule(harness: Harness) -> c.BackfillSchedule:
    return c.BackfillSchedule(**await _nightly(harness), since="2020-01-06", until="2020-01-10")


@makes(c.FireSchedule)
async def _fire_schedule(harness: Harness) -> c.FireSchedule:
    shown = await harness.store.ask(await _backfill_schedule(harness))
    return plan_firing(shown.schedule, shown.now)


@makes(c.ListFirings)
async def _list_firings(harness: Harness) -> c.ListFirings:
    named = await _nightly(harness)
    await harness.store.ask(c.RunSchedule(**named))
    return c.ListFirings(**named)


@makes(c.ListSchedules)
async def _list_schedules(harness: Harness) -> c.ListSchedules:
    return c.ListSchedules(namespace=harness.namespace, prefix=(await _nightly(harness))["name"])


@makes(c.ListDueSchedules)
async def _list_due_schedules(harness: Harness) -> c.ListDueSchedules:
    return c.ListDueSchedules(limit=1)


def _make_for_nightly(call: type[Any]) -> None:
    @makes(call)
    async def make(harness: Harness) -> Any:
        return call(**await _nightly(harness))


for _call in (c.ReadSchedule, c.PauseSchedule, c.ResumeSchedule, c.DeleteSchedule, c.RunSchedule, c.StopBackfill):
    _make_for_nightly(_call)


# --- supervisor and timers --------------------------------------------------------------------------------------------


async def _row(harness: Harness) -> TimerKey:
    execution = await park_on_message(harness)
    return TimerKey.of(execution.ref, execution.park_seq, "later", WAKE)


@makes(t.SCHEDULE)
async def _schedule(harness: Harness) -> Schedule:
    return Schedule(key=await _row(harness), wake_at=Instant(2**50))


@makes(t.RETIRE)
async def _retire(harness: Harness) -> Retire:
    return Retire(key=await _row(harness))


@makes(t.READ)
async def _read_timers(harness: Harness) -> ReadTimers:
    return ReadTimers(**(await park_on_message(harness)).at)


@makes(t.REDRIVE)
async def _redrive(harness: Harness) -> Redrive:
    execution = await park_on_message(harness)
    return Redrive(execution=execution.ref, park_seq=execution.park_seq, wait_id="paid", attempt=1)
