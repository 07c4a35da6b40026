from loom.ids import Instant, Sequence, Token
from loom.kernel.calls import Ownership, Writes
from loom.kernel.explain.ownership import list_token_records
from loom.kernel.model.heads import GrantRow, RefusalRow
from loom.kernel.model.raw_json import encode
from loom_cli.commands.ownership import format_ownership, token_table
from tests.fixtures.cli.nouns import BEGAN_AT, an_event


def token(counter: int) -> Token:
    """Return a token of the first epoch."""
    return Token((1 << 32) | counter)


OWNERSHIP = Ownership(
    token=token(3),
    owner=None,
    lease_until=None,
    grants=(
        GrantRow(token=token(1), rule="claim", owner="w-1", at=BEGAN_AT),
        GrantRow(token=token(2), rule="claim", owner="w-2", at=Instant(BEGAN_AT + 5_000)),
    ),
    refusals=(
        RefusalRow(
            token=token(1),
            surface="events",
            code="stale",
            current_token=token(2),
            count=4,
            first_at=Instant(BEGAN_AT + 6_000),
            last_at=Instant(BEGAN_AT + 9_000),
        ),
    ),
    writes=(
        Writes(token=Token(0), first_seq=Sequence(1), last_seq=Sequence(1), count=1),
        Writes(token=token(2), first_seq=Sequence(2), last_seq=Sequence(4), count=3),
        Writes(token=token(3), first_seq=Sequence(5), last_seq=Sequence(5), count=1),
    ),
)
FIRST = {
    Sequence(1): an_event("EXECUTION_STARTED"),
    Sequence(5): an_event("EXECUTION_RESUMED", seq=5, after_ms=60_000),
}


def test_ownership_lists_owner_rule_and_events_of_each_token() -> None:
    """If raising the token appended an event, that event names the rule."""
    rows = [(row.display, row.rule, row.owner, row.events) for row in list_token_records(OWNERSHIP, FIRST)]

    assert rows == [
        ("0.0", "start", None, 1),
        ("1.1", "claim", "w-1", 0),
        ("1.2", "claim", "w-2", 3),
        ("1.3", "resume", None, 1),
    ]


def test_ownership_table_shows_refused_late_writes() -> None:
    """The refusal names both tokens, which explains, for example, an e-mail that was sent twice."""
    rows = {row[0]: row for row in token_table(list_token_records(OWNERSHIP, FIRST)).rows}

    assert rows["1.1"][4:] == ("nothing", "events 4 times: stale, 1.2 was current, last 2023-11-14 22:13:29.000Z")
    assert rows["1.2"][4:] == ("3 events, 2 to 4", "-")


def test_ownership_shows_tokens_known_only_from_a_refusal() -> None:
    """Only the newest 1,000 grants are kept, but refused writes of older tokens still matter."""
    shorn = Ownership(
        token=token(9), owner="w", lease_until=BEGAN_AT, grants=(), refusals=OWNERSHIP.refusals, writes=()
    )

    assert [(row.display, row.rule) for row in list_token_records(shorn, {})] == [("1.1", "-")]
    assert format_ownership(shorn).pairs == (("token", "1.9"), ("owner", "w until 2023-11-14 22:13:20.000Z"))


def test_tokens_are_strings_in_json() -> None:
    """H40: many JSON parsers round numbers above 2^53."""
    assert f'"token":"{(1 << 32) | 2}"' in encode(list_token_records(OWNERSHIP, FIRST))
