"""The table of retention's REST paths."""

from __future__ import annotations

from loom.retention.archives import CheckArchive, ReadArchive, ReadArchives
from loom.retention.erasures import Erase, ListErasures, ReadErasure
from loom.retention.policies import (
    ReadKeeping,
    ReadNamespacePolicies,
    ReadPolicies,
    RemovePolicy,
    WriteDefaultPolicy,
    WritePolicy,
    WriteWorkflowPolicy,
)
from loom.retention.sweeps import ReadSweeps, SweepNow
from loom.wire.paths import Path
from loom.wire.scopes import Scope

_POLICY = "/v1/policies/{namespace}"
_WORKFLOW = _POLICY + "/workflows/{workflow}"
_KEEPING = "/v1/namespaces/{namespace}/executions/{execution_id}/keeping"
_ARCHIVES = "/v1/namespaces/{namespace}/executions/{execution_id}/archives"
_ERASURES = "/v1/namespaces/{namespace}/erasures"

READ_POLICIES = Path(ReadPolicies, Scope.READ, "GET", "/v1/policies", "Read how long ended executions are kept")
WRITE_POLICY = Path(WritePolicy, Scope.ADMIN, "PUT", _POLICY, "Set a namespace's policy")
REMOVE_POLICY = Path(RemovePolicy, Scope.ADMIN, "DELETE", _POLICY, "Remove a namespace's policy")
READ_NAMESPACE_POLICIES = Path(ReadNamespacePolicies, Scope.READ, "GET", _POLICY, "Read a namespace's policies")
WRITE_WORKFLOW_POLICY = Path(WriteWorkflowPolicy, Scope.ADMIN, "PUT", _WORKFLOW, "Set a workflow's policy")
WRITE_DEFAULT_POLICY = Path(WriteDefaultPolicy, Scope.ADMIN, "PUT", "/v1/default-policy", "Set the default policy")
READ_KEEPING = Path(ReadKeeping, Scope.READ, "GET", _KEEPING, "Explain until when an ended execution is kept")
READ_SWEEPS = Path(ReadSweeps, Scope.READ, "GET", "/v1/sweeps", "Read the reports of the newest sweeps")
SWEEP = Path(SweepNow, Scope.ADMIN, "POST", "/v1/sweeps", "Sweep now; by default, a dry run")
READ_ARCHIVES = Path(ReadArchives, Scope.READ, "GET", _ARCHIVES, "List an execution's archived logs")
READ_ARCHIVE = Path(ReadArchive, Scope.READ, "GET", _ARCHIVES + "/{incarnation}", "Read an archived execution")
CHECK_ARCHIVE = Path(CheckArchive, Scope.READ, "GET", "/v1/archive", "Check that the archive can be written and read")
ERASE = Path(Erase, Scope.ADMIN, "POST", _ERASURES, "Erase a subject or an execution; by default, a preview")
LIST_ERASURES = Path(ListErasures, Scope.ADMIN, "GET", _ERASURES, "List erasures")
READ_ERASURE = Path(ReadErasure, Scope.ADMIN, "GET", _ERASURES + "/{erasure_id}", "Read the receipt of an erasure")

PATHS = (
    READ_POLICIES,
    WRITE_POLICY,
    REMOVE_POLICY,
    READ_NAMESPACE_POLICIES,
    WRITE_WORKFLOW_POLICY,
    WRITE_DEFAULT_POLICY,
    READ_KEEPING,
    READ_SWEEPS,
    SWEEP,
    READ_ARCHIVES,
    READ_ARCHIVE,
    CHECK_ARCHIVE,
    ERASE,
    LIST_ERASURES,
    READ_ERASURE,
)
