import asyncio
import re

from loom.testing import Loom, run_virtually
from tests.fixtures.cli.shell import Shell
from tests.fixtures.kernel.drivers import StoreHarness
from tests.fixtures.timelines import add_steps, five_tasks, follow, open_console, words

PAGE = "console/executions/default/e"


def run(workflow, *arguments, until=("completed", "failed"), others=(), **options):
    """Run a workflow as the execution `e` on virtual time, and return the store."""
    stores = []

    async def scenario():
        async with Loom(**options) as env:
            env.work(workflow, *others)
            await env.client.start(workflow.options(id="e"), *arguments)
            await env.until("e", *until)
            stores.append(env.memory)

    run_virtually(scenario)
    return stores[0]


def start():
    """Start and claim the execution `e`, whose events the test writes."""
    return StoreHarness().start_owned(id="e", namespace="default")


async def show(store, *options):
    """Run `loom show` for the execution `e`."""
    shell = Shell()
    shell.store = store
    return await shell("show", "e", *options)


def list_rows(page):
    """Return the tone and the text of each line of the timeline."""
    return [(tone, words(inner)) for tone, inner in re.findall(r'<li class="tone-(\w+)[^>]*>(.*?)</li>', page)]


def test_five_calls_of_one_step_have_five_rows():
    """The one that has failed is among them, in the console and in `loom show`."""
    store = run(five_tasks)

    async def look():
        async with open_console(store) as read:
            return list_rows(await read(PAGE)), (await show(store)).out

    rows, printed = asyncio.run(look())

    assert [tone for tone, text in rows if text.startswith("work")] == ["good", "good", "bad", "good", "good"]
    assert "task 3" in rows[2][1]
    assert "Unreadable: item 2 is empty" in rows[2][1]
    assert re.findall(r" step +work +(\w+) +\(task (\d)\)", printed) == [
        ("failed" if task == "3" else "completed", task) for task in "12345"
    ]


def test_4000_steps_are_folded_with_their_failures_first_and_each_can_be_reached(monkeypatch):
    """The failures are long before the last page of the log."""
    monkeypatch.setattr("loom_event_store.console.execution.steps.ROWS_MAX", 1_500)
    driver = start()
    add_steps(driver, range(4_000), failing=(3, 700, 1_100))
    store = driver.harness.store

    async def look():
        async with open_console(store) as read:
            page, steps = await read(PAGE), []
            address = follow(page, "work × 4,000")
            while address:
                listed = await read(address)
                steps += re.findall(r'href="[^"]+/steps/(\d+)"', listed)
                address = follow(listed, "Next")
            return (
                list_rows(page),
                steps,
                await read(f"{PAGE}/steps/{steps[0]}"),
                await show(store),
                await show(store, "--all"),
            )

    rows, steps, first, printed, whole = asyncio.run(look())

    errors = [f"Unreadable: item {n} is empty" for n in (3, 700, 1_100)]
    assert "3 failed, 3,997 completed" in rows[0][1]
    assert [(tone, text[text.index("Unreadable") :]) for tone, text in rows[1:4]] == [("bad", each) for each in errors]
    assert len(steps) == len(set(steps)) == 4_000
    assert "in work" in words(first)
    assert "3 failed, 3,997 completed" in printed.out
    assert [error for error in errors if error not in printed.out] == []
    assert len(re.findall(r" step +work +(?:completed|failed)", whole.out)) == 4_000
