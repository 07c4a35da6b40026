"""The printed tables of faults and findings."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from tools.drills.storm.findings import Findings


def list_faults(findings: Findings) -> Iterator[str]:
    """Yield how often each role was killed and suspended."""
    done, length = findings.progress.done, f"{findings.seconds:.0f} s"
    yield f"form {findings.form.name}, seed {findings.seed}, {length}"
    yield f"  {'role':12} {'killed':>7} {'frozen':>7} {'restarted':>10}"
    for role in (*findings.form.quorum.roles, *findings.form.quorum.servers):
        yield f"  {role:12} " + " ".join(
            f"{done[role, act] or '':>{width}}" for act, width in (("kill", 7), ("freeze", 7), ("restart", 10))
        )


def list_findings(findings: Findings) -> Iterator[str]:
    """Yield each promise with the result of its check."""
    ends = Counter(operation.end for operation in findings.operations)
    executions = len(findings.tables.heads)
    events = sum(map(len, findings.tables.events.values()))
    for holds, claim, found in (
        (not findings.missing, "enough faults happened", "; ".join(findings.missing) or "yes"),
        (
            findings.finished == findings.parents >= findings.form.quorum.parents,
            "parents finished exactly once, with the right result",
            f"{findings.finished} of {findings.parents}",
        ),
        (
            not findings.violations,
            "acknowledged calls are in the store",
            f"{ends['ok']} checked ({ends['fail']} refused, {ends['unknown']} unknown), in {events} events of "
            f"{executions} executions: {len(findings.violations)} violations",
        ),
        (findings.audits.holds, "audits during and after the storm find nothing", str(findings.audits)),
        (findings.slots.holds, "groups keep their limit, and end with free slots", str(findings.slots)),
        (not findings.unready, "services are ready after the storm", "; ".join(findings.unready) or "all"),
    ):
        yield f"  {'holds ' if holds else 'BROKEN'}  {claim:50} {found}"
    surfaces = ", ".join(f"{surface} {times}" for surface, times in findings.refusals.items())
    yield f"  takeovers {findings.progress.takeovers}; stale writes refused {findings.progress.refusals} ({surfaces})"
    yield f"  executions that only a sweep found {findings.swept}; that an operator resumed {findings.reopened}"
    fell = ", ".join(f"{name} {times}" for name, times in Counter(findings.fell).items())
    yield f"  processes that exited by themselves and were restarted: {fell or 'none'}"


def list_violations(findings: Findings, shown: int) -> Iterator[str]:
    """Yield the first `shown` violations of each check."""
    counts = Counter(violation.check for violation in findings.violations)
    for name, times in counts.items():
        yield f"  {name}: {times}"
        for violation in [one for one in findings.violations if one.check == name][:shown]:
            yield f"    {violation.where}: {violation.found}"
