"""examples/billing.py bills each month, and keeps each tenant to two calls at a time."""

import asyncio
import runpy
from collections import Counter
from datetime import date

from tests.fixtures.paths import ROOT
from tests.fixtures.sdk.virtually import virtually

DAY_S = 24 * 3600


@virtually
async def test_billing_example_bills_every_month_with_two_calls_for_each_tenant(env):
    """Three months pass, with two workers."""
    names = runpy.run_path(str(ROOT / "examples" / "billing.py"))
    charge, running, peaks, months = names["charge"].plain, Counter(), Counter(), Counter()

    async def watch(tenant: str, customer: str, month: str) -> int:
        running[tenant] += 1
        peaks[tenant], months[month] = max(peaks[tenant], running[tenant]), months[month] + 1
        try:
            return await charge(tenant, customer, month)
        finally:
            running[tenant] -= 1

    names["charge"].__wrapped__ = watch
    env.work(names["billing"], names["invoice"]), env.work(names["billing"], names["invoice"])

    await asyncio.sleep(93 * DAY_S)

    firsts = [date.fromisoformat(f"{month}-01") for month in months]
    assert [(each.year - firsts[0].year) * 12 + each.month - firsts[0].month for each in firsts] == [0, 1, 2]
    assert peaks == {"acme": 2, "globex": 2, "initech": 2}
    ended = [head for head in env.memory.rows.heads.values() if head.workflow == "billing"]
    results = [await env.client.result(head.execution_id) for head in ended]
    assert results == [f"{month}: 20 of 20 invoices paid, 38000 cents" for month in months]
    assert set(months.values()) == {20}
