"""The notice from which `loom needs` reads that an event log is nearly full."""

from __future__ import annotations

from contextlib import suppress

from loom.errors import Invalid, Refused
from loom.kernel import calls as c
from loom.kernel.model.store_limits import FILLING_PERCENTS
from loom.kernel.store.filling_logs import REF, write_notice
from loom.worker.event_log.notices import ask_for_notice
from loom.worker.event_log.owned_log import Unreadable
from loom.worker.run.owned_execution import OwnedExecution


class FillingNotice:
    """Writes the notice of one execution once. The notice outlasts a claim, and goes with the run's end."""

    def __init__(self, owned: OwnedExecution) -> None:
        self._owned = owned
        self._own = owned.log.credential
        self._is_written = False

    async def write(self) -> None:
        """Write the notice if it is due, unless an earlier owner has done so."""
        if self._is_written or not self._is_filling():
            return
        self._is_written = True
        own, log = self._own, self._owned.log
        listing = c.ListTranscripts(namespace=own.namespace, execution_id=own.execution_id, prefix=REF)
        listed = await ask_for_notice(log, listing)
        if listed is not None and not listed.items:  # a new time at each wake would keep the notice too young for ever
            data = write_notice(self._owned.now())
            await ask_for_notice(
                log,
                c.PutTranscript(
                    namespace=own.namespace, execution_id=own.execution_id, credential=own, ref=REF, data=data
                ),
            )

    async def delete(self) -> None:
        """Delete the notice, which would crowd out those of live runs. Write no events, because the log may be full."""
        own = self._own
        call = c.DeleteTranscript(namespace=own.namespace, execution_id=own.execution_id, credential=own, ref=REF)
        with suppress(Invalid, Refused, Unreadable):
            await self._owned.log.ask_aside(call, once=True)

    def _is_filling(self) -> bool:
        """Leave the largest map out. The worker has checked that a map fits, and its events don't go on growing."""
        of_map = self._owned.instance.state.maps.count_longest()
        room = self._owned.runtime.limits.log_events - of_map
        return (self._owned.log.last_seq - of_map) * 100 >= room * FILLING_PERCENTS[-1]
