"""The ratios between Loom and other systems, and the headline."""

from tools.bench.peers.ratios import format_headline, format_ratios, list_readme_rows
from tools.bench.peers.results import Results


def read_rows(results):
    """Return the cells of each row of the table of ratios."""
    return [[cell.strip() for cell in line.split("|")[1:-1]] for line in format_ratios(results).splitlines()[2:]]


def with_rates(**rates):
    """Return results of three steps. With a second worker, all systems are equally fast."""
    results = Results(facts={"CPU": "2 cores, a model"})
    for system, rate in rates.items():
        results.throughput_of(system, 2, "three").add(1, {})
        results.throughput_of(system, 1, "three").add(rate, {})
    return results


def test_rates_are_compared_with_their_peer_and_the_best_number_of_workers():
    """Another peer may be faster."""
    results = with_rates(loom=200, embedded=300, dbos=100, restate=150)
    results.throughput_of("embedded", 4, "three").add(450, {})

    assert read_rows(results) == [["three steps a second", "DBOS", "2.00", "4.50"]]


def test_latencies_are_compared_with_the_fastest_peer():
    """A form of Loom is no peer of the other one."""
    results = Results(facts={})
    for system, median in {"loom": 12, "embedded": 3, "dbos": 8, "restate": 6}.items():
        results.latency_of(system, "start to first step").took_ms.extend([1, median, 99])

    assert read_rows(results) == [["start to first step", "Restate", "2.00", "0.50"]]


def test_missing_systems_leave_gaps():
    """A system may have failed, or not have been chosen."""
    assert read_rows(with_rates(loom=200, dbos=100))[0][2:] == ["2.00", ""]
    assert read_rows(with_rates(loom=200)) == read_rows(Results(facts={})) == []
    assert format_headline(with_rates(loom=200)) == format_headline(with_rates(dbos=100)) == ""


def test_headline_names_every_peer_and_the_fastest_first():
    """A headline that chose its peers could flatter Loom."""
    headline = format_headline(with_rates(loom=200, embedded=450, dbos=100, restate=500)).replace("\n", " ")

    assert "As services, Loom ran 200 " in headline
    assert "Embedded, Loom ran 450 " in headline
    assert "On the same 2 cores, the other systems reached: Restate 500, DBOS 100." in headline


def test_headline_names_the_shape_that_loom_loses_most_clearly():
    """A headline that chose its shape could flatter Loom, too."""
    results = with_rates(loom=200, restate=300)
    results.throughput_of("loom", 1, "fanout").add(1, {})
    results.throughput_of("restate", 1, "fanout").add(2, {})
    results.latency_of("loom", "step to next step").took_ms.append(9)
    results.latency_of("restate", "step to next step").took_ms.append(3)

    headline = format_headline(results).replace("\n", " ")

    assert "worst rate was a parent with 500 children, where Restate was 2.0 times as fast." in headline
    assert headline.endswith("worst latency was from step to next step, where Restate was 3.0 times as fast.")


def test_headline_has_the_rates_with_an_order():
    """Empty steps would flatter Loom."""
    results = with_rates(loom=200, dbos=100)
    results.throughput_of("loom", 1, "order").add(90, {})
    results.throughput_of("dbos", 1, "order").add(80, {})

    headline = format_headline(results).replace("\n", " ")

    assert "pass an order of 2 KB as pydantic models. As services, Loom ran 90 workflows a second." in headline
    assert "reached: DBOS 80." in headline


def test_the_readme_has_a_distant_postgres_and_the_worst_shape_of_either_form():
    """A queue runs no workflow, so its lead doesn't count."""
    results = with_rates(loom=200, embedded=200, restate=300, pgqueuer=9000)
    for system, rate in {"loom": 2, "embedded": 0.5, "dbos": 1, "restate": 2}.items():
        results.throughput_of(system, 1, "fanout").add(rate, {})
    results.elsewhere["distant"] = with_rates(loom=90, embedded=80, dbos=70)

    assert list_readme_rows(results) == [
        ["Workflows: three empty steps, on a distant Postgres", "90", "80", "DBOS 70"],
        ["Workflows, Loom's worst: a parent with 500 children", "2.0", "0.50", "Restate 2.0, DBOS 1.0"],
    ]
