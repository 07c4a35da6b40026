"""The generated parts of the reference pages match the code. `make reference` writes them."""

import pytest

from tools.generate.reference.pages import PAGES
from tools.generate.reference.settings import Reading, choose_description
from tools.generate.sections import replace_sections


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_reference_page_is_up_to_date(page):
    """A changed default, description or signature must reach its page."""
    assert page.read_text("utf-8") == replace_sections(PAGES[page](), page), "run `make reference`"


@pytest.mark.parametrize("texts", [[None, None], ["Port.", "The port."]], ids=["none", "two"])
def test_a_setting_needs_exactly_one_description(texts):
    """Two services can't describe one variable in different words."""
    readings = [Reading(variable="LOOM_PORT", service="timers", default="1", description=text) for text in texts]

    with pytest.raises(ValueError, match="LOOM_PORT has"):
        choose_description(readings)
