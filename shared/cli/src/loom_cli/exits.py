"""Exit codes, the same for every command."""

from __future__ import annotations

from enum import IntEnum


class Exit(IntEnum):
    """`meaning` is printed by `loom --help` and repeated in docs/reference/cli.md."""

    meaning: str

    def __new__(cls, number: int, meaning: str) -> Exit:
        code = int.__new__(cls, number)
        code._value_, code.meaning = number, meaning
        return code

    COMPLETED = 0, "success: the execution completed or is still in progress, or the command succeeded"
    FAILED = 1, "failure: the execution failed, or the command did"
    USAGE = 2, "usage error: the command or the request is invalid"
    CANCELLED = 3, "the execution was cancelled"
    TERMINATED = 4, "the execution was terminated"
    BLOCKED = 5, "the execution is blocked until an operator decides"
    NOT_FOUND = 6, "not found, or deleted"
    UNREACHABLE = 7, "the server can't be reached"
    TIMED_OUT = 8, "timed out while waiting"
