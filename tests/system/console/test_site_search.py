"""The search of the manual's site gives the same answers as `loom docs`."""

import shutil
import tomllib

from loom_cli.manual.pages import list_pages
from loom_cli.manual.search import Index
from tests.fixtures.paths import ROOT
from tools.generate import site

PAGE = '<div id="search-results"></div><script src="searchtools.js"></script><script src="searchindex.js"></script>'


async def test_the_site_ranks_as_the_command_does(page, tmp_path):
    """The script has its own copy of the last step, which adds up the scores."""
    questions = [*tomllib.loads((ROOT / "tests/unit/cli/questions.toml").read_text("utf-8")), "constructor", "<b>?"]
    site.write_search_index(tmp_path, str)
    shutil.copy(ROOT / "docs/searchtools.js", tmp_path)
    (tmp_path / "search.html").write_text(f'<meta charset="utf-8">{PAGE}')
    index = Index(list_pages().values())

    await page.goto(f"{(tmp_path / 'search.html').as_uri()}?q=rate+limit")
    shown = await page.locator("li a").all_inner_texts()
    found = await page.evaluate(
        """([source, questions]) => {
            const index = JSON.parse(source.slice(source.indexOf("{"), -1));
            return questions.map((each) => findAnswers(index, each).slice(0, 5).map((answer) => answer.title));
        }""",
        [(tmp_path / "searchindex.js").read_text("utf-8"), questions],
    )

    assert shown == [answer.title for answer in index.search("rate limit")[:20]]
    assert found == [[answer.title for answer in index.search(question)[:5]] for question in questions]


def test_llms_txt_links_to_each_page_as_markdown(tmp_path):
    """The guides come first."""
    site.write_markdown(tmp_path)

    guides, optional = (tmp_path / "llms.txt").read_text("utf-8").split("## Optional")

    assert all(
        f"]({page.path}): " in guides + optional and (tmp_path / page.path).is_file() for page in list_pages().values()
    )
    assert ("(docs/jobs/jobs.md)" in guides, "(docs/reference/cli.md)" in optional) == (True, True)
