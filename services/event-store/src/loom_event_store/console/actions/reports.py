"""The page after an action on several executions, which lists each one that was left alone."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from htpy import Node, a, div
from starlette.responses import Response

from loom.errors import LoomError, StoreUnavailable
from loom_event_store.console.actions.form import Form
from loom_event_store.console.actions.questions import show_rows, show_sheet
from loom_servicekit.pages.parts import show_card


@dataclass(slots=True)
class Report:
    """The number of executions that are `done`, and the ids of those that were `left` alone, with the reasons."""

    done: int = 0
    left: list[tuple[str, str]] = field(default_factory=list)

    @contextmanager
    def count(self, execution_id: str) -> Iterator[None]:
        """Count the block as done, or remember its error. Raises the errors that all further executions would get."""
        try:
            yield
        except StoreUnavailable:
            raise
        except LoomError as error:
            self.left.append((execution_id, error.detail))
        else:
            self.done += 1


async def show_report(form: Form, title: str, report: Report, back: str, rest: Node = None) -> Response:
    """Return the page. `rest` leads to the executions that are still to do."""
    onward = div("#rest.actions")[rest, a(".button", href=back)["Go back"]]
    return await show_sheet(form, title, None, (onward, show_left(form, report)))


def show_left(form: Form, report: Report) -> Node:
    """Return the executions that were left alone. The script adds those of further portions."""
    rows = ((a(href=form.address_of(id))[id], reason) for id, reason in report.left)
    return div("#left", hidden=not report.left)[
        show_card("Left alone", show_rows("Left alone", ("Execution", "Why"), rows))
    ]


def format_count(count: int, noun: str = "execution") -> str:
    """Return the number with its noun."""
    return f"{count:,} {noun}{'s' if count != 1 else ''}"
