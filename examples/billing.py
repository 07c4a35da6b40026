"""Monthly billing: an invoice for each customer of each tenant, with at most two calls at a time for a tenant.

loom dev examples/billing.py
loom schedule run billing     # now, instead of waiting for the first of the month
loom queues                   # shows the invoices that wait for their tenant's limit
"""

import asyncio
from datetime import timedelta

import loom
from loom.flow import Limit

CUSTOMERS = {"acme": 12, "globex": 3, "initech": 5}


@loom.step
async def list_customers() -> list[tuple[str, str]]:
    """Return each tenant with each of its customers."""
    return [(tenant, f"customer-{number}") for tenant, count in CUSTOMERS.items() for number in range(count)]


@loom.step(retry=loom.Retry(duration=timedelta(hours=6), cap=600), rate=loom.Rate("payments", 25))
async def charge(tenant: str, customer: str, month: str) -> int:
    """Call the payment service, which allows 25 calls a second in all, and return the cents.

    Send it `loom.this_step().idempotency_key`, so that an attempt after a crash charges nobody twice.
    """
    await asyncio.sleep(2)
    return 1900


@loom.workflow(limits=[Limit(running=2)])
async def invoice(ctx: loom.Context, tenant: str, customer: str, month: str) -> int:
    """Bill one customer. Each group runs two executions at a time, however many workers there are."""
    return await charge(tenant, customer, month)


@loom.workflow(schedule=loom.Cron("0 6 1 * *", zone="Europe/Berlin", overlap="wait", catch_up="all"))
async def billing(ctx: loom.Context) -> str:
    """Bill the month that has ended. After an outage no month is left out, and one failed invoice stops no other."""
    today = ctx.scheduled_at or ctx.now()
    month = f"{today.replace(day=1) - timedelta(days=1):%Y-%m}"
    invoices = [
        await ctx.start_child(invoice.options(group=tenant), tenant, customer, month)
        for tenant, customer in await list_customers()
    ]
    paid = [cents for cents in await ctx.gather(*invoices, on_error="collect") if isinstance(cents, int)]
    return f"{month}: {len(paid)} of {len(invoices)} invoices paid, {sum(paid)} cents"
