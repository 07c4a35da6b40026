"""The check of the rivals' calls by Porcupine: is there an order of the calls that the Go program in `model` allows?"""

from __future__ import annotations

import json
import subprocess
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tools.drills.network.rivals import KEYED, Call, is_lost

MODEL = Path(__file__).with_name("model")
READS = ("head", "log")
OK = "ok"
UNKNOWN = "unknown"
ILLEGAL = "Illegal"


@dataclass(frozen=True, slots=True)
class Result:
    """Porcupine's `verdict` on one execution: `Ok`, `Illegal`, or `Unknown` if it has run out of time."""

    execution: str
    verdict: str
    explanation: str

    @property
    def is_legal(self) -> bool:
        return self.verdict == "Ok"

    def __str__(self) -> str:
        return f"the history of {self.execution} is {self.verdict.lower()}: {self.explanation}"


def build_checker(folder: Path) -> Path:
    """Build the program in this folder. Go downloads Porcupine, so call this outside the lab."""
    subprocess.run(["go", "build", "-buildvcs=false", "-o", folder / "checker", "."], cwd=MODEL, check=True)
    return folder / "checker"


def check(checker: Path, calls: Iterable[Call], failovers: Sequence[tuple[int, int]]) -> list[Result]:
    """Return a result for each execution. `failovers`: when each began and ended."""
    common = [{"Kind": "failover", "Began": began, "Ended": ended} for began, ended in failovers]
    histories: dict[str, list[dict[str, Any]]] = defaultdict(list)
    for call in calls:
        if call.kind not in READS or call.status == 200:  # a failed read shows nothing
            histories[call.execution].append(_describe(call))
    given = json.dumps({id: history + common for id, history in histories.items()})
    done = subprocess.run([checker], input=given, capture_output=True, text=True, check=True)
    return [Result(*each) for each in json.loads(done.stdout)]


def decide_outcome(call: Call) -> str:
    """Return OK, the code of a refusal that has changed nothing, or UNKNOWN if the call may write at any time."""
    if is_lost(call.status):
        return UNKNOWN
    code: str = call.response.get("code", OK)
    if code == OK or not call.is_repeated:
        return code
    if code == "stale" and call.kind in KEYED:
        # The store would have found the key of a first request that has written, and a later one is as stale.
        return code
    # The first request may be the cause of this refusal, as when a claim has raised the token.
    return UNKNOWN


def count_outcomes(calls: Iterable[Call]) -> Counter[str]:
    """Count the writes that have succeeded by their kind, and the others by their outcome."""
    outcomes = ((call.kind, decide_outcome(call)) for call in calls if call.kind not in READS)
    return Counter(kind if outcome == OK else outcome for kind, outcome in outcomes)


def _describe(call: Call) -> dict[str, Any]:
    """Return the members of the model's `call`."""
    sent = call.sent | call.sent.get("credential", {})
    got = call.response if decide_outcome(call) == OK else {}
    return {
        "Kind": call.kind,
        "Began": call.began,
        "Ended": call.ended,
        "Outcome": decide_outcome(call),
        "Token": int(sent.get("token", 0)),
        "Secret": sent.get("grant_secret", ""),
        "Lease": 1000 * sent.get("ttl_ms", 0),
        "Park": sent.get("park_seq", 0),
        "Event": "".join(event["kind"] for event in sent.get("events", ())),
        "GotToken": int(got.get("credential", got).get("token", 0)),
        "GotPark": got.get("park_seq") or 0,
        "GotSeq": got.get("head", got).get("last_seq") or got.get("resumed_seq") or 0,
        "GotUntil": 1000 * (got.get("lease_until") or 0),
        "GotLog": "".join(f"{event['kind']} " for event in got.get("events", ())),
    }
