import pytest

from tools.bench import document, shards, sizes
from tools.bench.document import BENCHMARKS, SIZING, format_range, wait_until_quiet
from tools.bench.growth import retention
from tools.bench.peers.document import IMAGES, update_document
from tools.bench.readme_table import README, write_rows
from tools.bench.targets.measurements import Bench
from tools.generate.sections import read_section, replace_sections, write_sections


def test_a_run_replaces_only_its_own_sections(tmp_path) -> None:
    """A result without a section is an error, because the page would keep its old figures unnoticed."""
    page = tmp_path / "page.md"
    page.write_text("prose\n<!-- generated: a -->\nold\n<!-- end -->\n<!-- generated: b -->\nkept\n<!-- end -->\n")

    write_sections({"a": "new"}, page)

    assert [line for line in page.read_text().splitlines() if line.isalpha()] == ["prose", "new", "kept"]
    with pytest.raises(ValueError, match="generated: c"):
        write_sections({"c": "new"}, page)


def test_the_comparison_shows_the_results_that_were_kept(tmp_path):
    """`python -m tools.bench.peers.document` writes the page and its plots again."""
    page = tmp_path / "benchmarks.md"
    workflows, heading, jobs = BENCHMARKS.read_text().partition("\n## Jobs\n")  # jobs have a run of their own
    page.write_text(workflows.replace("| DBOS  ", "| outdated") + heading + jobs)
    (tmp_path / "images").mkdir()
    readme = tmp_path / "README.md"
    readme.write_text(README.read_text())

    update_document(page, readme, tmp_path / "images")

    assert readme.read_text() == README.read_text()
    assert page.read_text() == BENCHMARKS.read_text()
    assert {plot.name: plot.read_text() for plot in tmp_path.glob("images/*")} == {
        plot.name: plot.read_text() for plot in IMAGES.glob("benchmarks-*")
    }


def test_only_a_single_round_is_one_number():
    """Rounds that agree say more than one round."""
    assert format_range([52.1], str) == "52.1"
    assert format_range([52.1, 52.1], str) == "52.1 to 52.1"
    assert format_range([3, 1, 2], str) == "1 to 3"


def test_each_benchmark_replaces_only_its_own_rows_of_the_readme(tmp_path):
    """Workflows and jobs have separate runs, and the workflows stay first."""
    readme = tmp_path / "README.md"
    readme.write_text("<!-- generated: rates -->\n<!-- end -->\n")

    write_rows("Jobs", [["Jobs: kept", "1", "", "a 2"]], readme)
    write_rows("Workflows", [["Workflows: old", "3", "4", "b 5"]], readme)
    write_rows("Workflows", [["Workflows: new", "6", "7", "b 8"]], readme)

    assert read_section("rates", readme).splitlines()[2:] == [
        "| Workflows: new | 6 | 7 | b 8 |",
        "| Jobs: kept | 1 |  | a 2 |",
    ]


def test_the_benchmarks_of_sizes_write_every_section_of_their_page():
    """Otherwise a run would fail at its end, or leave old figures beside new ones."""
    row = sizes.Row(event_stores=1)
    row.add(100, dict.fromkeys(sizes.GROUPS, 1), busy=0.9)
    bench = Bench(server=None, seconds=1)
    for name in ("bytes of an execution", "bytes of a tombstone", "deleted/s", "archived and deleted/s"):
        bench.add(name, 1234)
    sections = sizes.format_sections([row], sizes.Messages(publisher_ms=0.2, reader_ms=0.1))
    sections |= retention.format_sections(bench)

    page = replace_sections(sections, SIZING)

    assert page.count("<!-- generated: ") == len(sections)
    assert "deletes 1,234 of them" in page


@pytest.mark.parametrize(("loads", "is_quiet"), [([0.1], True), ([2, 1, 0.3], True), ([0.4] * 60, False)])
def test_only_a_run_on_a_quiet_machine_may_write_a_page(monkeypatch, loads, is_quiet):
    """A benchmark waits a while for other programs to end."""
    readings = iter(loads)
    monkeypatch.setattr(document, "count_busy_cores", lambda seconds: next(readings))

    assert wait_until_quiet() is is_quiet


def test_shards_are_judged_beside_as_many_separate_installations():
    """Two installations cost 1.5 times as much as one here, and two shards 1.1 and 1.3 times as much as those."""

    def cost(*cpu_ms):
        return shards.Cost(cpu_ms=cpu_ms, wal_bytes=[1] * len(cpu_ms))

    one = shards.Row(has_hop=False, shards=[cost(20)], separate=[cost(20)])
    two = shards.Row(has_hop=False, shards=[cost(11, 22), cost(13, 26)], separate=[cost(15, 15)] * 2)

    text = " ".join(shards.format_rows([one, two]).split())

    assert "| 2 | 33%, 67% | 50%, 50% | 1.20 ± 0.10 | 1.00 | 1.50 |" in text
    assert text.endswith("+20%.")
