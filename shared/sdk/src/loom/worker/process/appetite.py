"""The size of a worker's polls. Without a bound, the first of several idle workers would take a whole batch."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from loom.client.workflow_ref import WorkflowRef
from loom.kernel import calls as c

CLAIMS_MAX = 1_000  # the most that a store returns for one poll
FOLLOWING_MS = 1_000  # a longer poll without a bound would also catch the next batch of heavy jobs


class Appetite:
    """The `most` executions that the next poll of one claim loop asks for, and its `wait_ms`.

    After an empty queue that is one, and each full response doubles it. The other idle workers claim meanwhile, so
    heavy jobs spread over them. The store can't do that, because on Postgres alone it doesn't see their polls.

    A workflow often starts children at once, and each further claim would cost a commit. So a short poll without a
    bound follows the claim of a workflow.
    """

    def __init__(self, workflows: Mapping[str, WorkflowRef[..., Any]], wait_ms: int) -> None:
        self._jobs = {workflow.name for workflow in workflows.values() if workflow._is_job}
        self._usual_wait_ms = wait_ms
        self.most = 1
        self.wait_ms = wait_ms

    def track(self, asked: int, got: c.Claims) -> None:
        """Remember the response to a poll."""
        if not {claimed.head.workflow for claimed in got.items} <= self._jobs:
            self.most = CLAIMS_MAX
            self.wait_ms = min(self._usual_wait_ms, FOLLOWING_MS)
            return
        self.wait_ms = self._usual_wait_ms
        if got.count < asked:
            self.most = got.count + 1  # a response with room to spare saves the store its next read
        elif asked == self.most:  # otherwise the free places were the bound
            self.most = min(2 * asked, CLAIMS_MAX)
