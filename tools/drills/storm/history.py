"""The record of every client: each call, written before it is sent, and its outcome."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Iterable
from dataclasses import dataclass
from itertools import count
from pathlib import Path
from typing import Any, Literal

from loom.errors import Contended, LeaseHeld, LoomError, NotYet
from loom.ids import GrantSecret
from loom.kernel import calls as c
from loom.kernel.model.raw_json import encode
from loom.kernel.store.digests import grant_hash

End = Literal["ok", "fail", "unknown"]

_NOTHING_DONE = (LeaseHeld, NotYet)  # contended errors that still mean that nothing was done


@dataclass(frozen=True, slots=True, kw_only=True)
class Operation:
    """One call of one client.

    `call` and `answer` are in their JSON form, with grant secrets as the hashes that the store keeps. Times are
    nanoseconds of this machine's monotonic clock, which all processes share. `ended_at` is None if the client died
    first; the outcome is then unknown. `reason`: the code of a refusal, or why the outcome is unknown.
    """

    client: str
    number: int
    method: str
    call: dict[str, Any]
    invoked_at: int
    end: End = "unknown"
    ended_at: int | None = None
    answer: Any = None
    reason: str = ""


class Record:
    """The file of one client: a line before a call is sent, and one when it has ended. Both survive a SIGKILL."""

    def __init__(self, path: Path) -> None:
        self._file = os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644)
        self._numbers = count(time.monotonic_ns())  # a restarted client continues its file

    def record_call(self, method: str, call: Any) -> int:
        """Record a call. Once this returns, the line survives a crash of the process and the call may be sent."""
        number = next(self._numbers)
        self._write({"number": number, "at": time.monotonic_ns(), "invoke": method, "call": to_recorded_form(call)})
        return number

    def record_end(self, number: int, end: End, **details: Any) -> None:
        """Record the outcome of a call."""
        self._write({"number": number, "at": time.monotonic_ns(), "end": end, **details})

    def _write(self, line: dict[str, Any]) -> None:
        os.write(self._file, (json.dumps(line) + "\n").encode())

    def close(self) -> None:
        """Close the file."""
        os.close(self._file)


class RecordingStore:
    """A store that records every writing call, also those of its clones."""

    def __init__(self, store: Any, record: Record) -> None:
        self._store = store
        self._record = record

    def clone(self) -> RecordingStore | None:
        """Return another instance for another event loop, with the same record."""
        clone = getattr(self._store, "clone", lambda: None)()
        return None if clone is None else RecordingStore(clone, self._record)

    async def ask(self, call: Any) -> Any:
        if isinstance(call, c.Query):
            return await self._store.ask(call)
        number = self._record.record_call(c.name_of(type(call)), call)
        try:
            answer = await self._store.ask(call)
        except BaseException as error:
            self._record.record_end(number, end_of(error), reason=getattr(error, "code", type(error).__name__))
            raise
        self._record.record_end(number, "ok", answer=to_recorded_form(answer))
        return answer

    def __getattr__(self, name: str) -> Any:
        return getattr(self._store, name)


def end_of(error: BaseException) -> End:
    """Return `fail` if the call was refused for good, else `unknown`: an earlier attempt may have succeeded."""
    if isinstance(error, _NOTHING_DONE):
        return "fail"
    return "fail" if isinstance(error, LoomError) and not isinstance(error, Contended) else "unknown"


def to_recorded_form(noun: Any) -> Any:
    """Return the JSON form of a call or a response, without its grant secret."""
    return _hash_secrets(json.loads(encode(noun)))


def _hash_secrets(form: Any) -> Any:
    if isinstance(form, list):
        return [_hash_secrets(item) for item in form]
    if not isinstance(form, dict):
        return form
    kept = {name: _hash_secrets(value) for name, value in form.items() if name != "grant_secret"}
    return {**kept, "grant": grant_hash(GrantSecret(form["grant_secret"]))} if "grant_secret" in form else kept


def read_histories(paths: Iterable[Path]) -> list[Operation]:
    """Return every operation of every client, one file each, in the order of their calls.

    A killed process may have left half a line at the end. That call was never sent, or its outcome never arrived.
    """
    return sorted(
        (operation for path in paths for operation in _read_history(path)), key=lambda operation: operation.invoked_at
    )


def _read_history(path: Path) -> Iterable[Operation]:
    begun: dict[int, dict[str, Any]] = {}
    ended: dict[int, dict[str, Any]] = {}
    for line in path.read_text().splitlines(keepends=True):
        if line.endswith("\n"):
            details = json.loads(line)
            (begun if "invoke" in details else ended)[details["number"]] = details
    for number, details in begun.items():
        end = ended.get(number, {"end": "unknown", "at": None, "reason": "the client died"})
        yield Operation(
            client=path.stem,
            number=number,
            method=details["invoke"],
            call=details["call"],
            invoked_at=details["at"],
            end=end["end"],
            ended_at=end["at"],
            answer=end.get("answer"),
            reason=end.get("reason", ""),
        )
