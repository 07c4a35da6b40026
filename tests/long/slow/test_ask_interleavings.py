"""The races that approvals and requests are about, in every order of their steps."""

from tools.drills.interleavings import scenarios
from tools.drills.interleavings.offers import list_offers
from tools.drills.interleavings.oracle import Meeting, Move
from tools.drills.interleavings.plays import explore, run_server

SETTING = scenarios.open_approval_and_requests
RACES = [
    (("append", "APPROVAL_CLOSED"), ("decide", "ada")),
    (("append", "EXECUTION_COMPLETED"), ("decide", "ada")),
    (("continue_as_new", ""), ("decide", "ada")),
    (("decide", "ada"), ("decide", "bob")),
    (("append", "MESSAGE_CONSUMED"), ("withdraw_message", "unread")),
    (("append", "MESSAGE_REPLIED"), ("evict", "")),
]


def find_move(name, word):
    """Return the first offer of this call that has the word in it."""
    offers = list_offers(scenarios.build_scenario(SETTING, "loom_0000000"), name)
    return Move(name, next(number for number, call in enumerate(offers) if word in repr(call)))


async def test_each_race_has_the_outcome_of_one_order_or_the_other(postgres):
    """I65, I66: both orders occur, and nothing else does."""
    async with run_server(postgres) as server:
        for race in RACES:
            found = await explore(server, Meeting(SETTING, tuple(find_move(*call) for call in race)), most=30)

            assert (found.violations, len(found.outcomes)) == ([], 2), race
