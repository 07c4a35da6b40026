"""An operator reads and changes budgets: with `loom budget`, the client, REST and the console."""

import shlex
from decimal import Decimal
from fractions import Fraction

import pytest

import loom
from loom.client.budgets import BudgetFilter
from loom.kernel import calls as c
from loom.kernel.model.budget_waits import Demand
from loom.kernel.model.budgets import Budget, make_shared_id, make_tree_id
from tests.fixtures.console_forms import browse, make_app, open_sheet, write_keys

PAGE = "/console/executions/default/job"


def tenant(key, unit="usd", *, is_hidden=False):
    """Return a shared budget of 50."""
    id = make_shared_id("tenant", key, unit)
    return Budget(id=id, name="tenant", key=None if is_hidden else key, unit=unit, amount="50")


async def declare(shell, id, *shared, own=None):
    """Start an execution under these budgets. With the amount `own`, it waits for 8 usd of its own budget."""
    await shell.start(id)
    claimed = await shell.claim(id)
    head = claimed.head
    tree = Budget(id=make_tree_id(head.root, head.chain, "usd"), chain=head.chain, unit="usd", amount=own or "0")
    place = {"namespace": "default", "execution_id": id, "credential": claimed.credential}
    await shell.store.ask(c.DeclareBudgets(**place, budgets=(*shared, tree) if own else shared))
    if own:
        await shell.park(claimed, Demand(tree.id, Fraction(8), False).wait)


async def read_amounts(shell):
    """Return the amounts of the budgets of `job`: its own, and then the shared ones."""
    return [each.amount for each in await loom.Client(shell.store).budgets("job")]


async def test_the_command_that_why_prints_raises_the_budget_that_is_used_up(shell):
    """`unset` returns to the amount in the code."""
    await declare(shell, "job", tenant("acme"), own="5")

    remedy = next(line for line in (await shell("why", "job")).out.splitlines() if "loom budget" in line)
    raised = await shell(*shlex.split(remedy.partition("loom ")[2].replace(" N", " 12.50")))

    assert raised.out.splitlines()[1].split()[:3] == ["job", "usd", "12.50"]
    assert "operator (code: 5)" in raised.out
    assert await read_amounts(shell) == [12.5, 50]
    await shell("budget", "unset", "job")
    assert await read_amounts(shell) == [5, 50]


REFUSALS = {
    "job --unit usd --amount 5": 'no budget of its own, but shares the budget "tenant" for acme in usd',
    "--name tenant --unit usd --amount 5": "pass the key",
    "--name tenant --key acme --amount 5": "pass the unit",
    "--name tenant --key acne --amount 5": "check the spelling",
    "job --key acme --amount 5": "pass its name",
    "--amount 5": "no budget is named",
    **{f"job --name tenant --unit usd --amount={text}": "isn't an amount" for text in ("1,000", "$5", "-1", "nan", "")},
}


@pytest.mark.parametrize("words", REFUSALS)
async def test_a_doubtful_command_changes_nothing(shell, words):
    """Above all, an amount for one execution doesn't go to its tenant."""
    await declare(shell, "job", tenant("acme"), tenant("acme", "tokens"))

    refused = await shell("budget", "set", *words.split())

    assert await read_amounts(shell) == [50, 50]
    assert refused.exit
    assert REFUSALS[words] in refused.err


async def test_a_command_that_takes_the_only_fitting_budget_is_noticed(shell, monkeypatch):
    """The mutant of the guard above."""
    monkeypatch.setattr(BudgetFilter, "_names", lambda self, state: True)

    with pytest.raises(AssertionError):
        await test_a_doubtful_command_changes_nothing(shell, next(iter(REFUSALS)))


@pytest.mark.parametrize(
    ("amount", "exact"), [(0.1 + 0.2, "0.3"), (4e-7, "0.0000004"), (Decimal("1E+3"), "1000"), (0, "0"), (None, "50")]
)
async def test_the_client_sets_exact_amounts(shell, amount, exact):
    """It finds a confidential key, which may be a number."""
    await declare(shell, "job", tenant("17", is_hidden=True))

    balance = await loom.Client(shell.store).set_budget(name="tenant", key=17, unit="usd", amount=amount)

    assert (balance.amount, balance.key) == (Decimal(exact), None)


async def test_a_list_has_all_pages_in_the_order_of_keys(shell):
    """The store orders them by their ids."""
    keys = [f"t-{nth:03}" for nth in range(101)]
    for key in keys:
        await declare(shell, key, tenant(key))

    assert [each["key"] for each in (await shell("budget", "--json")).document["items"]] == keys


async def test_the_button_and_the_route_need_the_scope_operate(shell, tmp_path):
    """A mistyped amount is asked for again, and a key stays text."""
    await declare(shell, "job", tenant("<b>acme"), own="5")
    keys = write_keys(tmp_path / "keys", operator="read,operate", reader="read")
    app, route = make_app(shell.store, tmp_path / "keys"), f"/v1/namespaces/default/budgets/{tenant('<b>acme').id}"

    async with browse(app, keys["operator"]) as operator, browse(app, keys["reader"]) as reader, browse(app) as rest:
        seen, page = await open_sheet(reader, PAGE), await open_sheet(operator, PAGE)
        mistyped = await (await page.follow("Raise the budget")).press(typed={"amount": "1,000"})
        raised = await mistyped.press(typed={"amount": " 1000 "})
        put = [
            await rest.put(route, json={"amount": "60"}, headers={"Authorization": f"Bearer {key}"})
            for key in keys.values()
        ]

    assert (seen.links, "tenant for <b>acme" in seen.text) == ({}, True)
    assert "isn't an amount" in mistyped.text
    assert "1000 usd" in raised.text
    assert [each.status_code for each in put] == [200, 403]
    assert await read_amounts(shell) == [1000, 60]
