"""The printed tables of faults and results."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from tools.drills.storm.aftermath import Aftermath


def list_faults(aftermath: Aftermath) -> Iterator[str]:
    """Yield how often each role was killed and suspended."""
    done, length = aftermath.progress.done, f"{aftermath.seconds:.0f} s"
    yield f"form {aftermath.form.name}, seed {aftermath.seed}, {length}"
    yield f"  {'role':12} {'killed':>7} {'frozen':>7} {'restarted':>10}"
    for role in (*aftermath.form.quorum.roles, *aftermath.form.quorum.servers):
        yield f"  {role:12} " + " ".join(
            f"{done[role, act] or '':>{width}}" for act, width in (("kill", 7), ("freeze", 7), ("restart", 10))
        )


def list_results(aftermath: Aftermath) -> Iterator[str]:
    """Yield each promise with the result of its check."""
    ends = Counter(operation.end for operation in aftermath.operations)
    executions = len(aftermath.tables.heads)
    events = sum(map(len, aftermath.tables.events.values()))
    for holds, claim, found in (
        (not aftermath.missing, "enough faults happened", "; ".join(aftermath.missing) or "yes"),
        (
            aftermath.finished == aftermath.parents >= aftermath.form.quorum.parents,
            "parents finished exactly once, with the right result",
            f"{aftermath.finished} of {aftermath.parents}",
        ),
        (
            not aftermath.violations,
            "acknowledged calls are in the store",
            f"{ends['ok']} checked ({ends['fail']} refused, {ends['unknown']} unknown), in {events} events of "
            f"{executions} executions: {len(aftermath.violations)} violations",
        ),
        (aftermath.audits.holds, "audits during and after the storm find nothing", str(aftermath.audits)),
        (aftermath.slots.holds, "groups keep their limit, and end with free slots", str(aftermath.slots)),
        (not aftermath.unready, "services are ready after the storm", "; ".join(aftermath.unready) or "all"),
    ):
        yield f"  {'holds ' if holds else 'BROKEN'}  {claim:50} {found}"
    surfaces = ", ".join(f"{surface} {times}" for surface, times in aftermath.refusals.items())
    yield f"  takeovers {aftermath.progress.takeovers}; stale writes refused {aftermath.progress.refusals} ({surfaces})"
    yield f"  executions that only a sweep found {aftermath.swept}; that an operator resumed {aftermath.reopened}"
    fell = ", ".join(f"{name} {times}" for name, times in Counter(aftermath.fell).items())
    yield f"  processes that exited by themselves and were restarted: {fell or 'none'}"


def list_violations(aftermath: Aftermath, shown: int) -> Iterator[str]:
    """Yield the first `shown` violations of each check."""
    counts = Counter(violation.check for violation in aftermath.violations)
    for name, times in counts.items():
        yield f"  {name}: {times}"
        for violation in [one for one in aftermath.violations if one.check == name][:shown]:
            yield f"    {violation.where}: {violation.found}"
