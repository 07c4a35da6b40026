"""Check of the retention times: those of the settings, and the namespaces' policies in the database."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from loom.errors import Contended
from loom.kernel.text.times import show_duration
from loom.retention.policies import ENDINGS, RetentionPolicy
from loom_cli.commands.doctor.checks.findings import Finding, skip, warn
from loom_cli.commands.doctor.checks.settings import DoctorSettings
from loom_retention.policy import Policies, Target, list_warnings
from loom_retention.schema import SCHEMA
from loom_retention.store import SqlCatalogue
from loom_servicekit.database.postgres import open_pool
from loom_servicekit.database.storage import tables_in


async def check_retention(settings: DoctorSettings) -> list[Finding]:
    """Warn about times that delete executions earlier than anyone is likely to want.

    The running service may have other settings than this command, so one row always reports that they aren't checked.
    """
    policies = Policies(settings=settings.keep)
    if settings.db_url is not None:
        with suppress(Contended):  # the check of the database reports why
            policies = await _read_policies(settings.db_url, settings.keep)
    short = [warn("retention", *warning.split(": ", 1)) for warning in list_warnings(policies)]
    unseen = skip(
        "retention",
        "the running service's times; only LOOM_KEEP_* of this command's environment is read",
        "set LOOM_KEEP_* as for the service, or read the policies with loom policy or GET /v1/policies",
    )
    return [*short, *_check_built_in(policies), unseen]


async def _read_policies(url: str, default: RetentionPolicy) -> Policies:
    database = await open_pool(url, pooler="transaction", size=1)
    try:
        return await SqlCatalogue(tables_in(database, SCHEMA)).read_policies(default)
    finally:
        await database.close()


def _check_built_in(policies: Policies) -> Iterator[Finding]:
    """Find times that undercut the settings and equal the built-in ones, which release 0.1.0 stored if left out."""
    for scope in (scope for scope in policies.own if scope.is_namespace):
        for ending in ENDINGS:
            ms = policies.rule_of(scope, ending).ms or 0
            if ms == RetentionPolicy().ms_of(ending) and ms < (policies.rule_of(Target(), ending).ms or 0):
                found = f"{scope} keeps {ending.value} executions for {show_duration(ms)}"
                fix = f"if it should follow LOOM_KEEP_{ending.name}, set it again without `{ending.value}`"
                yield warn("retention", f"{found}, less than the default", fix)
