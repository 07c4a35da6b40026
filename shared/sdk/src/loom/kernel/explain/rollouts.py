"""The part that an operator's choice of a version has in the wait for a worker."""

from __future__ import annotations

from dataclasses import replace

from loom.ids import Instant, WorkflowKey
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.store.view import View

VERSIONS_READ = 10


def add_choice(view: View, head: Head, reason: c.Reason, since: Instant) -> c.Reason:
    """Return the reason with `chosen` and `key` if starts go to a version without workers, and another has workers.

    `since`: a version has workers if one has polled after this time.
    """
    if reason.code != "no-worker" or reason.count:
        return reason
    call = c.ListWorkflows(namespace=head.namespace, queue=head.queue, workflow=head.workflow)
    chosen: list[str] = []
    served: list[str] = []
    for known in view.workflows(call, since, 0, VERSIONS_READ):
        key = str(WorkflowKey(head.workflow, known.code_version))
        if key != head.workflow_key and (known.polled_at or 0) > since:
            served.append(key)
        elif known.percent:
            chosen.append(key)
    if not chosen or not served:
        return reason
    return replace(reason, chosen=chosen[0], key=served[0])


def advise_on_choice(served: str) -> str:
    """Return the advice for a choice that keeps back the version `served`."""
    name = WorkflowKey.parse(served).name
    return f"If {served} should get the starts, run `loom rollout set {served}`, and then `loom rollout move {name}`."
