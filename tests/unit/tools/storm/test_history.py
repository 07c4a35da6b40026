from __future__ import annotations

import asyncio
import signal
import sys
from pathlib import Path
from typing import Any

import pytest

from loom.errors import Busy, LeaseHeld, NotFound, Stale, StoreUnavailable
from loom.ids import ExecutionId, GrantSecret, Namespace, Token
from loom.kernel import calls as c
from tools.drills.storm.history import Record, RecordingStore, end_of, read_histories

CLAIM = c.Claim(
    namespace=Namespace("n"),
    execution_id=ExecutionId("e"),
    incarnation="*",
    token=Token(0),
    grant_secret=GrantSecret("a secret of 128 bits and more"),
    owner="o",
    ttl_ms=1_000,
)


class Hanging:
    """A store that never responds, and prints a line when it is called."""

    async def ask(self, call: Any) -> None:
        print("reached", flush=True)  # noqa: T201 - the other process waits for this
        await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(RecordingStore(Hanging(), Record(Path(sys.argv[1]))).ask(CLAIM))


async def test_calls_are_recorded_before_they_are_sent(tmp_path: Path) -> None:
    """If the client is killed with SIGKILL during a call, the record has it with an unknown outcome."""
    path = tmp_path / "client.jsonl"
    words = [sys.executable, "-m", "tests.unit.tools.storm.test_history", str(path)]
    environ = {"PYTHONPATH": ":".join(sys.path)}
    process = await asyncio.create_subprocess_exec(*words, stdout=asyncio.subprocess.PIPE, env=environ)
    assert process.stdout is not None
    assert await process.stdout.readline() == b"reached\n"
    process.send_signal(signal.SIGKILL)
    await process.wait()

    [operation] = read_histories([path])

    assert (operation.method, operation.end, operation.ended_at) == ("claim", "unknown", None)
    assert operation.call["execution_id"] == "e"


async def test_an_incomplete_last_line_of_a_history_is_ignored(tmp_path: Path) -> None:
    """A client that was killed while writing it sent nothing, or never got the response."""
    path = tmp_path / "client.jsonl"
    record = Record(path)
    record.record_end(record.record_call("claim", CLAIM), "ok", answer=None)
    record.record_call("claim", CLAIM)
    record.close()
    whole = path.read_bytes()
    path.write_bytes(whole[: whole.rindex(b'"invoke"')])

    assert [operation.end for operation in read_histories([path])] == ["ok"]


async def test_histories_contain_no_grant_secrets(tmp_path: Path) -> None:
    """They are bearer secrets. Their hashes are enough to distinguish grants."""
    record = Record(tmp_path / "client.jsonl")
    record.record_call("claim", CLAIM)
    record.close()

    text = (tmp_path / "client.jsonl").read_text()
    assert CLAIM.grant_secret not in text
    assert '"grant"' in text


@pytest.mark.parametrize(
    ("error", "end"),
    [
        (Stale(), "fail"),
        (NotFound(), "fail"),
        (LeaseHeld(), "fail"),
        (Busy(), "unknown"),
        (StoreUnavailable(), "unknown"),
        (asyncio.CancelledError(), "unknown"),
        (OSError(), "unknown"),
    ],
    ids=lambda it: it if isinstance(it, str) else type(it).__name__,
)
def test_contention_and_outages_count_as_unknown_outcomes(error: BaseException, end: str) -> None:
    """An earlier attempt of the same call may have succeeded."""
    assert end_of(error) == end
