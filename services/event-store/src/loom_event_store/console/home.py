"""The first page: executions that need attention."""

from __future__ import annotations

from htpy import Element, Node, a, article, h1, h2, p

from loom.kernel import calls as c
from loom.kernel.prose.commands import Commands
from loom_event_store.console.links import HOME, commands_for, link_to, listing_of, loom, show_age, show_lines
from loom_servicekit.pages.frame import Page


def show_home(needs: c.Needs, server: str) -> Page:
    """Return the page: a card for each need, and a line about everything else."""
    count = sum(need.count for need in needs.items)
    title = f"{count:,} need{'s' if count == 1 else ''} attention" if count else "Nothing needs you"
    cards = [_card(need, needs, place, server) for place, need in enumerate(needs.items)]
    main = (h1[title], cards, p(".quiet")[needs.others])
    return Page(title=title, main=main, here=HOME, live=True)


def _card(need: c.Need, needs: c.Needs, place: int, server: str) -> Element:
    return article(class_=f"need is-{need.code}")[
        h2[need.text],
        p["In ", need.namespace, ", longest wait ", show_age(need.since, needs.now), ": ", _oldest(need)],
        show_lines(f"{need.code}-{place}", *_lines(need, server)),
    ]


def _oldest(need: c.Need) -> Node:
    named = [(", " if place else "", link_to(execution)) for place, execution in enumerate(need.oldest)]
    others = need.count - len(need.oldest)
    if others <= 0 or need.schedule is not None:
        return named
    status = {"blocked": "blocked", "no-worker": None, "finding": None, "approval": None}.get(need.code, "parked")
    href = listing_of(need.namespace, status=status, workflow=need.workflow)
    return [named, " and ", a(href=href)[f"{others:,} more"]]


def _lines(need: c.Need, server: str) -> tuple[str, ...]:
    """Return the commands for the execution that has waited longest."""
    if need.schedule is not None:
        holder = need.oldest[0].execution_id if need.oldest else None
        return (Commands(url=server).within(need.namespace).format_for_schedule(need.code, need.schedule, holder),)
    oldest = need.oldest[0]
    remedy = commands_for(server, oldest).format_remedy(oldest, need, need.queue)
    check = Commands(url=server).format("doctor") if need.code == "timer-overdue" else None
    return tuple(filter(None, (loom(server, "why", oldest), remedy, check)))
