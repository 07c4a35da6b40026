"""The comparison of a command's arguments with those in the event log."""

from __future__ import annotations

from loom.errors import NonDeterminism
from loom.kernel.model import payloads as p
from loom.worker.commands.commands import Command


def compare_arguments(command: Command, payload: p.OfCall, seq: int) -> None:
    """Raise NonDeterminism if the command has other arguments than the event says."""
    digest, fingerprint = payload.get("digest", ""), command.fingerprint
    details: dict[str, object] = payload.get("arguments", {})
    if fingerprint is not None:
        differing = fingerprint.list_differences(digest, details)
    else:
        differing = None if digest == command.digest else []
    if differing is None:
        return
    names = tuple(dict.fromkeys(map(command.name_argument, differing)))
    actual = f"a different argument `{'` and `'.join(names)}`" if names else "different arguments"
    if old := fingerprint and fingerprint.locate_old_parameters(details):
        actual += f" (the parameters were `{old}`: restore those, or pass each value under its old name)"
    error = NonDeterminism(command.label, f"{command.label} with {actual}", f"event {seq}")
    error._arguments = names
    raise error
