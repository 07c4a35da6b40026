"""The room that is left in the event log. A run blocks before it begins what the log couldn't hold."""

from __future__ import annotations

from loom.kernel.model.store_limits import Limits
from loom.worker.commands.map_room import MapTooLarge
from loom.worker.event_log.owned_log import OwnedLog
from loom.worker.replay.instance import WorkflowInstance
from loom.worker.replay.undos import LogFull


def locate_overfull_map(instance: WorkflowInstance, log: OwnedLog, limits: Limits) -> MapTooLarge | None:
    """Return an error if the log has no room for a map's items."""
    if log.has_unseen_cancel():  # it ends the map, or else the execution would block again
        return None
    left = _count_left(instance, log, limits)
    return instance.state.maps.room.locate_overfull(left, is_new_only=not instance.rules.blocks_begun_maps)


def locate_crowded_undos(instance: WorkflowInstance, log: OwnedLog, limits: Limits) -> LogFull | None:
    """Return an error if the new commands would leave the undos no room in the log. A cancel then runs them."""
    if not instance.undos or instance.is_unwinding or log.has_unseen_cancel():
        return None
    spare = limits.log_reserved  # for the block, the cancel and retries
    return instance.undos.locate_lack(_count_left(instance, log, limits) - spare)


def _count_left(instance: WorkflowInstance, log: OwnedLog, limits: Limits) -> int:
    return limits.log_events - limits.log_reserved - max(instance.state.maps.events, log.last_seq)
