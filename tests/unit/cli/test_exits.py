from loom.errors import ERRORS, Contended, ExecutionGone, Invalid, NotFound, StoreUnavailable
from loom_cli.exits import Exit
from loom_cli.frame.advice import exit_of_error, exit_of_status


def test_exit_codes_have_their_documented_numbers() -> None:
    """0 completed, 1 failed, 2 usage, 3 cancelled, 4 terminated, 5 blocked, 6 not found, 7 unreachable, 8 timeout."""
    names = [
        "COMPLETED",
        "FAILED",
        "USAGE",
        "CANCELLED",
        "TERMINATED",
        "BLOCKED",
        "NOT_FOUND",
        "UNREACHABLE",
        "TIMED_OUT",
    ]

    assert [exit.name for exit in sorted(Exit)] == names
    assert [int(exit) for exit in sorted(Exit)] == list(range(9))
    assert all(exit.meaning for exit in Exit)


def test_every_error_code_has_an_exit_code() -> None:
    """No error may exit with 0."""
    exits = {code: exit_of_error(cls()) for code, cls in ERRORS.items()}

    assert Exit.COMPLETED not in exits.values()
    for code, cls in ERRORS.items():
        if issubclass(cls, NotFound | ExecutionGone):
            assert exits[code] is Exit.NOT_FOUND
        elif issubclass(cls, StoreUnavailable):
            assert exits[code] is Exit.UNREACHABLE
        elif issubclass(cls, Invalid):
            assert exits[code] is Exit.USAGE
        else:
            assert exits[code] is Exit.FAILED


def test_contended_errors_exit_with_failed_or_unreachable() -> None:
    """Negative control for the exit codes of errors: the user should retry, not correct the command."""
    contended = {exit_of_error(cls()) for cls in ERRORS.values() if issubclass(cls, Contended)}

    assert contended == {Exit.FAILED, Exit.UNREACHABLE}


def test_every_status_has_an_exit_code() -> None:
    """`show`, `why` and `result` exit with it."""
    assert exit_of_status("completed") is Exit.COMPLETED
    assert exit_of_status("failed") is Exit.FAILED
    assert exit_of_status("cancelled", "request") is Exit.CANCELLED
    assert exit_of_status("cancelled", "parent") is Exit.CANCELLED
    assert exit_of_status("cancelled", "terminate") is Exit.TERMINATED
    assert exit_of_status("cancelled", "deadline") is Exit.TERMINATED
    assert exit_of_status("blocked") is Exit.BLOCKED
    assert exit_of_status("deleted") is Exit.NOT_FOUND
    for under_way in ("pending", "running", "runnable", "parked", "continued"):
        assert exit_of_status(under_way) is Exit.COMPLETED
