"""Parks for many children. Their edges are marked as awaited, and each park only names the changes (ADR 19)."""

from __future__ import annotations

from dataclasses import replace

from loom.errors import IllegalTransition, Invalid
from loom.kernel import calls as c
from loom.kernel.awaited import ENDED, OPEN, locate_unnamed
from loom.kernel.decisions.change_builder import ChangeBuilder
from loom.kernel.features import REPLAY_5
from loom.kernel.parks import Edge, EdgeStatus, GroupWait, answer_from_children, is_for_children


def mark_awaited(changes: ChangeBuilder, call: c.Park) -> dict[str, tuple[str, ...]]:
    """Mark the edges that the park begins and ceases to await. Return these keys as members of its event.

    Raises Invalid if the keys don't fit the waits, while the gate is off, and if no child is awaited afterwards. Raises
    IllegalTransition for a key without a child.
    """
    _check_keys(call)
    if locate_unnamed(call.waits) is None:
        return {}
    if REPLAY_5 not in changes.tx.features:
        raise Invalid(f"a group needs members while the feature {REPLAY_5} is off")
    changes.raise_replay(5)
    for key in call.ceased:
        changes.write_edge(replace(_require_edge(changes, key), awaited=False))
    for key in call.begun:
        _await(changes, key)
    _check_still_awaited(changes, call)
    return {name: keys for name, keys in (("begun", call.begun), ("ceased", call.ceased)) if keys}


def _check_keys(call: c.Park) -> None:
    keys = call.begun + call.ceased
    if locate_unnamed(call.waits) is None:
        if keys:
            raise Invalid("`begun` and `ceased` need a group without members")
    elif sum(map(is_for_children, call.waits)) > 1:
        raise Invalid("a group without members must be the only wait of its park that is for children")
    elif len(set(keys)) < len(keys):
        raise Invalid("the keys in `begun` and `ceased` must be distinct")


def _require_edge(changes: ChangeBuilder, key: str) -> Edge:
    edge, parent = changes.edge(key), changes.head.execution_id
    if edge is None or edge.consumed_at_seq is not None:
        raise IllegalTransition(
            f"{parent} has no child under the key {key} whose outcome it lacks", execution_id=parent
        )
    return edge


def _await(changes: ChangeBuilder, key: str) -> None:
    changes.write_edge(replace(_require_edge(changes, key), awaited=True, ignored=False, judged=False))


def _check_still_awaited(changes: ChangeBuilder, call: c.Park) -> None:
    """Check that some child can answer the park. If one has ended already, make sure that the sweep looks at it again.

    One such edge is enough, because the sweep then examines the whole wait.
    """
    ended = _locate_kept(changes, call, ENDED)
    if ended is not None and (ended.judged or ended.ignored):
        _await(changes, ended.child_key)
    if ended is None and not call.begun and _locate_kept(changes, call, OPEN + ENDED) is None:
        raise Invalid("a group needs members, or children that are marked as awaited: name some in `begun`")


def _locate_kept(changes: ChangeBuilder, call: c.Park, statuses: tuple[EdgeStatus, ...]) -> Edge | None:
    """Return an edge that was awaited before this park and still is, or None."""
    ceased = set(call.ceased)
    marked = changes.view.marked_edges(changes.head.ref, statuses, len(ceased) + 1)
    return next((edge for edge in marked if edge.child_key not in ceased), None)


def find_awaited_edges(changes: ChangeBuilder, wait: GroupWait, keys: tuple[str, ...]) -> tuple[Edge, ...]:
    """Return the edges of `keys`. Raises IllegalTransition unless they are awaited, have ended and answer the wait."""
    edges = {key: _require_edge(changes, key) for key in keys}
    if len(edges) < len(keys) or not all(edge.awaited and edge.ended for edge in edges.values()):
        raise IllegalTransition(f"the wait {wait.id} needs distinct children that are awaited and have ended")
    running = {edge.child_key: edge for edge in changes.view.marked_edges(changes.head.ref, OPEN, 1)}
    if answer_from_children(wait, edges | running) is None:
        raise IllegalTransition(f"the children {sorted(keys)} are not enough to answer the wait {wait.id}")
    return tuple(edges.values())
