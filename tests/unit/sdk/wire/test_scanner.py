from __future__ import annotations

import json
import time
from functools import partial
from itertools import product
from typing import Any

import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from loom.errors import Invalid, LoomError, TooLarge
from loom.kernel import calls as c
from loom.kernel.model.heads import Head
from loom.kernel.model.store_limits import Limits
from loom.wire import scanner
from loom.wire.members import carried_in, dataclasses_within, fields_of, is_carried
from loom.wire.paths import PATHS
from loom.wire.scanner import _end_of_deep, _is_plainly_valid, _keep_marks, _Scan, carry_payloads, depth_of

LIMITS = Limits()
CARRIED = frozenset(name for path in PATHS for noun in (path.call, path.answer) for name in carried_in(noun))
scan = partial(scanner.scan, carried=CARRIED)
SOME = settings(max_examples=300, deadline=None)

# --- a corpus: valid, nearly valid and invalid JSON -------------------------------------------------------------------

MARKS = [
    "{",
    "}",
    "[",
    "]",
    ",",
    ":",
    '"',
    '"a"',
    '"payload"',
    "\\",
    "\\u0000",
    "\\ud800",
    "\\x",
    "\n",
    "\x01",
    "\x00",
    " ",
]
WORDS = ["0", "-", "1", "01", "1.5", "1e9", "NaN", "-Infinity", "true", "null", "nul", "9" * 25, "é", "\ufeff", "//"]
PIECES = st.sampled_from(MARKS + WORDS)
NUMBERS = st.integers(-(2**63) + 1, 2**63 - 1)
TEXT = st.text(st.characters(exclude_categories=["Cs"]), max_size=8)
VALUES = st.recursive(
    st.none() | st.booleans() | NUMBERS | st.floats(allow_nan=False, allow_infinity=False) | TEXT,
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(TEXT, inner, max_size=3),
    max_leaves=8,
)
SPACED = st.sampled_from([(",", ":"), (" ,", " : "), (",\n", ":\t")])


@st.composite
def texts(draw: st.DrawFn) -> str:
    """Return JSON text with up to three random insertions or deletions."""
    text = json.dumps(draw(VALUES), ensure_ascii=draw(st.booleans()), separators=draw(SPACED))
    for _ in range(draw(st.integers(0, 3))):
        at = draw(st.integers(0, len(text)))
        text = text[:at] + draw(PIECES) + text[at + draw(st.integers(0, 2)) :]
    return text


# --- oracles: the standard library's parser, and Loom's rules for fields that it reads ---


def refuse_constant(name: str) -> Any:
    """Refuse NaN and infinities, which are not JSON."""
    raise ValueError(name)


def is_json(text: str) -> bool:
    """Does the standard library accept the text as JSON?"""
    try:
        json.loads(text, parse_int=str, parse_float=str, parse_constant=refuse_constant)
    except ValueError:
        return False
    return True


def refuse_fraction(text: str) -> Any:
    """Refuse fractions: no field that Loom reads is one."""
    raise ValueError(text)


def parse_whole(text: str) -> int:
    """Return a whole number. Raises ValueError if it isn't from -2^63 to 2^63-1."""
    number = int(text) if len(text) < 30 else 2**64
    if not -(2**63) <= number < 2**63:
        raise ValueError(text)
    return number


def refuse_duplicates(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """Return the object. Raises ValueError if a name occurs twice."""
    if len({name for name, _ in pairs}) < len(pairs):
        raise ValueError("twice")
    return dict(pairs)


def is_readable(text: str) -> bool:
    """Would the scanner read a body that holds only this text? Decided on the value that the standard
    library parses.
    """
    try:
        value = json.loads(
            text,
            object_pairs_hook=refuse_duplicates,
            parse_float=refuse_fraction,
            parse_int=parse_whole,
            parse_constant=refuse_constant,
        )
    except ValueError:
        return False
    return is_clean(value)


def is_clean(value: Any) -> bool:
    """Is the value free of NUL characters and lone surrogates?"""
    match value:
        case str():
            return "\0" not in value and not any("\ud800" <= letter <= "\udfff" for letter in value)
        case list():
            return all(map(is_clean, value))
        case dict():
            return all(is_clean(name) and is_clean(item) for name, item in value.items())
    return True


def is_accepted(body: str) -> bool:
    """Does the scanner accept this body?"""
    try:
        scan(body.encode("utf-8", "surrogatepass"), LIMITS)
    except Invalid:
        return False
    return True


# --- payloads, which are stored as they are ---------------------------------------------------------------------------


@SOME
@given(texts())
def test_scanner_accepts_any_json_as_a_payload(text: str) -> None:
    """I4: only invalid JSON is refused, and accepted text is never changed."""
    body = '{"payload":' + text + "}"
    assume(is_json(body) is is_json(text))  # else the text closed the payload and added members, which are checked
    taken = is_accepted(body)

    assert taken is is_json(text)
    if taken:
        carried = json.loads(scan(b'{"payload":' + text.encode() + b"}", LIMITS))["payload"]
        assert carried == text.strip(" \t\n\r")


@pytest.mark.exhaustive
@SOME
@given(texts())
def test_scanner_accepts_the_same_json_when_it_is_deeply_nested(text: str) -> None:
    """The code for depths beyond Python's recursion limit accepts the same texts and finds the same end."""
    text = text.lstrip(" \t\n\r")
    end = _end_of_deep(text, 0)

    if is_json(text):
        assert end == len(text.rstrip(" \t\n\r"))
    else:
        assert end is None or (is_json(text[:end]) and text[end:].strip(" \t\n\r"))


@pytest.mark.parametrize(
    "payload",
    [
        '"\\u0000"',
        '"\\ud800"',
        "9" * 400,
        "1e400",
        '{"b":1, "a":2,\n "b":3}',
        '{"payload":{"payload":1}}',
        "[" * 256 + "]" * 256,
    ],
    ids=["escaped NUL", "lone surrogate", "400 digits", "beyond floats", "doubled keys", "nested payload", "256 deep"],
)
def test_scanner_returns_payloads_byte_for_byte(payload: str) -> None:
    """Even the spelling of numbers and escapes is kept."""
    text = scan(b'{"payload": ' + payload.encode() + b' , "kind":"A"}', LIMITS)

    assert json.loads(text) == {"payload": payload, "kind": "A"}


def test_payload_fields_are_recognised_by_their_type() -> None:
    """The types of the calls are the only list of them."""
    schemas = {"input_schema", "result_schema"}
    asks = {"show", "schema", "decision", "reply", "reply_types", "next_start"}
    payloads = {"payload", "input", "failure", "outcome", "meta", "values", "types", "old_values", "result", "progress"}
    assert payloads | schemas | asks == CARRIED


# --- fields that Loom reads -------------------------------------------------------------------------------------------


@pytest.mark.exhaustive
@SOME
@given(texts())
def test_scanner_is_strict_with_fields_that_loom_reads(text: str) -> None:
    """No NUL, no lone surrogate, no duplicate name, no NaN, no fraction, no number above 2^63-1."""
    body = '{"kind":' + text + "}"
    carries = any(name in text for name in ("payload", "input", "failure", "outcome"))

    assume(not carries)
    assert is_accepted(body) is is_readable(body)


@pytest.mark.parametrize(
    "body",
    [
        b'{"kind":"a\\u0000"}',
        b'{"kind":"\\ud800"}',
        b'{"kind\\u0000":1}',
        b'{"kind":1,"kind":1}',
        b'{"kind":1,"\\u006bind":1}',
        b'{"payload":1,"payload":1}',
        b'{"kind":NaN}',
        b'{"payload":NaN}',
        b'{"payload":"\x01"}',
        b'{"payload":"\x00"}',
        b'{"kind":1.0}',
        b'{"kind":1e2}',
        b'{"kind":9223372036854775808}',
        b'{"kind":"\xff"}',
        b'{"kind":"\xed\xa0\x80"}',
        b'\xef\xbb\xbf{"kind":1}',
        b'{"kind":1}{}',
        b"[]",
        b'"kind"',
        b'{"kind":',
        b'{"kind":1,}',
        b'{"payload":}',
        b"",
    ],
)
def test_scanner_refuses_a_body_that_is_not_an_object(body: bytes) -> None:
    """The error is `invalid`, never a 500."""
    with pytest.raises(Invalid) as caught:
        scan(body, LIMITS)

    assert caught.value.code == "invalid"


def test_scanner_refuses_fields_that_belong_in_the_path() -> None:
    """Otherwise a body could name another execution than its path."""
    with pytest.raises(Invalid, match="belongs in the path"):
        scan(b'{"namespace":"other"}', LIMITS, frozenset({"namespace"}))

    assert scan(b'{"inner":{"namespace":"other"}}', LIMITS, frozenset({"namespace"}))


# --- depth ------------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("deep", ["[" * 10_000, '{"a":' * 10_000, '{"payload":' + "[" * 10_000, '["' * 10_000])
def test_deep_nesting_is_rejected_before_parsing(deep: str) -> None:
    """Even 10,000 levels cost almost nothing."""
    began = time.process_time()
    with pytest.raises(LoomError):
        scan(b'{"kind":' + deep.encode(), LIMITS)

    assert time.process_time() - began < 0.5


@pytest.mark.parametrize(
    ("body", "limit"),
    [('{"kind":' + "[" * 63 + "]" * 63 + "}", 64), ('{"payload":' + "[" * 256 + "]" * 256 + "}", 256)],
    ids=["read", "carried"],
)
def test_scanner_accepts_nesting_up_to_its_limit(body: str, limit: int) -> None:
    """64 levels in fields that Loom reads, 256 in payloads."""
    scan(body.encode(), LIMITS)

    with pytest.raises(TooLarge, match=f"deeper than {limit}"):
        scan(body.replace("[", "[[", 1).replace("]", "]]", 1).encode(), LIMITS)


def test_scanner_respects_a_raised_nesting_limit() -> None:
    """This shows that the limit decides, not the parser."""
    deep = '{"payload":' + "[" * 10_000 + "]" * 10_000 + "}"

    assert len(scan(deep.encode(), Limits(depth_carried=10_000))) == len(deep) + 2
    with pytest.raises(TooLarge):
        scan(deep.encode(), Limits(depth_carried=9_999))


def test_nesting_beyond_pythons_own_limit_is_too_large() -> None:
    """An operator may raise the limit beyond what Python can parse. That must not cause a 500."""
    with pytest.raises(TooLarge):
        scan(b'{"kind":' + b"[" * 10_000, Limits(depth_read=20_000))


def test_brackets_in_strings_do_not_count_as_nesting() -> None:
    """Depth is that of the value, not of the text."""
    assert depth_of('{"a":"[[[[\\"[[","b":[{}]}') == 3


def test_depth_is_that_of_the_parsed_value_for_all_short_strings() -> None:
    """Quotes, backslashes and brackets in strings may follow each other in any order."""
    for length in range(6):
        for chars in product('"\\[}é', repeat=length):
            text = "".join(chars)

            assert depth_of(json.dumps([text, "", {text: [text]}, text], ensure_ascii=False)) == 3, text


def test_the_check_of_depth_only_looks_at_the_brackets_of_records() -> None:
    """The cost of a scan follows the bytes that are left for its regular expression and its sum."""
    records = json.dumps([{"name": 'a "b"', "cents": number} for number in range(3_000)])

    assert _keep_marks(records) == b"[" + b"{}" * 3_000 + b"]"


def test_unterminated_strings_are_scanned_in_linear_time() -> None:
    """The scan takes linear time for any body."""
    body = b'{"kind":"' + b'\\"[' * 500_000

    began = time.process_time()
    with pytest.raises(LoomError):
        scan(body, LIMITS)

    assert time.process_time() - began < 1.0


def test_no_field_name_is_both_payload_and_text_in_one_body() -> None:
    """I4: the scanner recognises a field by its name alone."""
    for noun in {noun for path in PATHS for noun in (path.call, path.answer)}:
        members = [(each, name) for each in dataclasses_within([noun]) for name in fields_of(each)]
        plain = {name for each, name in members if not is_carried(each, name)}
        assert not plain & carried_in(noun), noun


def test_failure_is_a_payload_in_fail_and_a_text_in_release() -> None:
    """An operator's failure is any JSON, a worker's is a sentence."""
    assert "failure" in carried_in(c.Fail)
    assert "failure" not in carried_in(c.Release) | carried_in(Head)


# --- the fast way for plain bodies ------------------------------------------------------------------------------------

PLAIN = r'{"a": [{"kind":"x\n","payload" :{"b":1.5,"b":"\u0000"}},"payload"],"n":-123456789012345678,"input":null}'


def scan_fast(text: str) -> str | None:
    """Return the result of the fast way, or None if it leaves the text to the exact one."""
    plain = carry_payloads(text, CARRIED)
    return plain if plain and _is_plainly_valid(plain, frozenset()) else None


def test_usual_bodies_take_the_fast_way() -> None:
    """Otherwise they would only be slower, and nobody would notice."""
    assert scan_fast(PLAIN) is not None


@pytest.mark.parametrize("new", ["", *'"\\{}[],:-.e9 a\0', "99", r"\u0000", r"\ud800", "NaN", '"a":1,', '"payload":'])
def test_the_fast_way_accepts_nothing_that_the_exact_one_refuses(new: str) -> None:
    """I4: both return the same if `new` is inserted anywhere into a valid body, or replaces any character."""
    for text in (PLAIN[:at] + new + PLAIN[at + cut :] for at in range(len(PLAIN) + 1) for cut in (0, 1)):
        fast = scan_fast(text)

        assert fast is None or fast == _Scan(text, LIMITS, frozenset(), CARRIED).run(), text
