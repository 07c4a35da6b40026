"""A successful call for each operation of the retention service."""

from __future__ import annotations

from loom.ids import Namespace
from loom.retention import archives, erasures, policies, sweeps
from loom.retention import paths as r
from loom.retention.policies import OwnPolicy
from loom_conformance.harness import Harness
from tools.drills.fuzz.makers import makes


@makes(r.READ_POLICIES)
async def _read_policies(harness: Harness) -> policies.ReadPolicies:
    return policies.ReadPolicies()


@makes(r.WRITE_POLICY)
async def _write_policy(harness: Harness) -> policies.WritePolicy:
    return policies.WritePolicy(namespace=Namespace("shop"), keep=OwnPolicy(completed="30d"))


@makes(r.REMOVE_POLICY)
async def _remove_policy(harness: Harness) -> policies.RemovePolicy:
    return policies.RemovePolicy(namespace=Namespace("shop"))


@makes(r.READ_NAMESPACE_POLICIES)
async def _read_namespace_policies(harness: Harness) -> policies.ReadNamespacePolicies:
    return policies.ReadNamespacePolicies(namespace=Namespace("shop"))


@makes(r.WRITE_WORKFLOW_POLICY)
async def _write_workflow_policy(harness: Harness) -> policies.WriteWorkflowPolicy:
    keep = OwnPolicy(completed="3653d")
    return policies.WriteWorkflowPolicy(namespace=Namespace("shop"), workflow="invoice", keep=keep, dry_run=True)


@makes(r.WRITE_DEFAULT_POLICY)
async def _write_default_policy(harness: Harness) -> policies.WriteDefaultPolicy:
    return policies.WriteDefaultPolicy(keep=OwnPolicy(completed="7d"), dry_run=True)


@makes(r.READ_KEEPING)
async def _read_keeping(harness: Harness) -> policies.ReadKeeping:
    return policies.ReadKeeping(**(await harness.start_ended()).at)


@makes(r.ERASE)
async def _erase(harness: Harness) -> erasures.Erase:
    await harness.start_ended(subject="customer-18")
    return erasures.Erase(namespace=harness.namespace, subject="customer-18", reason="ticket 4411")


@makes(r.READ_ERASURE)
async def _read_erasure(harness: Harness) -> erasures.ReadErasure:
    receipt = await harness.store.ask(erasures.Erase(namespace=harness.namespace, subject="customer-19", dry_run=False))
    return erasures.ReadErasure(namespace=harness.namespace, erasure_id=receipt.id)


@makes(r.LIST_ERASURES)
async def _list_erasures(harness: Harness) -> erasures.ListErasures:
    return erasures.ListErasures(namespace=(await _read_erasure(harness)).namespace, limit=1)


@makes(r.READ_SWEEPS)
async def _read_sweeps(harness: Harness) -> sweeps.ReadSweeps:
    return sweeps.ReadSweeps()


@makes(r.SWEEP)
async def _sweep(harness: Harness) -> sweeps.SweepNow:
    return sweeps.SweepNow()


@makes(r.READ_ARCHIVES)
async def _read_archives(harness: Harness) -> archives.ReadArchives:
    return archives.ReadArchives(**(await harness.start_ended()).at)


@makes(r.READ_ARCHIVE)
async def _read_archive(harness: Harness) -> archives.ReadArchive:
    ended = await harness.start_ended()
    await harness.store.ask(policies.WritePolicy(namespace=harness.namespace, keep=OwnPolicy(completed=0)))
    await harness.pass_time(2)
    await harness.store.ask(sweeps.SweepNow(dry_run=False))
    await harness.store.ask(policies.RemovePolicy(namespace=harness.namespace))
    return archives.ReadArchive(**ended.seen)


@makes(r.CHECK_ARCHIVE)
async def _check_archive(harness: Harness) -> archives.CheckArchive:
    return archives.CheckArchive()
