"""Arguments and payloads on their way in, and results on their way out."""

import io
import json
import shlex
import sys
import zlib
from decimal import Decimal

import pytest

import loom
from loom.buckets.folder import Folder
from loom.client.values.storage import INLINE_BYTES, Values
from loom.kernel import calls as c
from loom.kernel.model.parks import Message, MessageWait
from loom.kernel.model.raw_json import RawJson
from loom.kernel.model.store_limits import Limits
from loom.stores.memory import MemoryEventStore
from loom.testing import Loom, run_virtually
from loom_cli.frame.output import Output
from tests.fixtures.cli.projects import project as project
from tests.fixtures.cli.shell import NAMESPACE

LARGE = json.dumps({"text": "ü" * INLINE_BYTES}, ensure_ascii=False)
CODEC = "import zlib\nclass Zip:\n    encode, decode = staticmethod(zlib.compress), staticmethod(zlib.decompress)"


class Zip:
    encode, decode = staticmethod(zlib.compress), staticmethod(zlib.decompress)


async def read_input(shell, id="o-1", codec=None):
    """Return the input of an execution, as a worker reads it."""
    log = await shell.store.ask(c.ReadEvents(namespace=NAMESPACE, execution_id=id))
    return (await Values(shell.store.ask, NAMESPACE, codec).read_event(log.events[0])).payload.parse()["input"]


async def complete(shell, result, codec=None):
    """Complete the execution o-1 as a worker does."""
    await shell.start("o-1")
    stored = await Values(shell.store.ask, NAMESPACE, codec).write(RawJson(result))
    await shell.end("o-1", "EXECUTION_COMPLETED", stored)


@pytest.mark.parametrize("word", ['{"a": 1,}', "{'a': 1}", "[1, 2", '"open', "'{\"a\": 1}'", "{“a”: 1}"])
async def test_a_word_that_is_almost_json_is_sent_as_text_with_a_warning(shell, word):
    """The warning names the mistake."""
    started, sent = await shell("start", "order", word, "--id", "o-1"), await shell("send", "o-1", "paid", word)

    assert await read_input(shell) == [word]
    for result in (started, sent):
        assert result.exit == 0
        assert f"warning: {word} is sent as text, because it isn't valid JSON: " in result.err


@pytest.mark.parametrize("word", ["{paid: false}", "{a:1}", "{name:", "[{a: 1}]", "[ada,bob]", "'{a: 1}'"])
async def test_json_that_has_lost_its_quotes_is_refused(shell, word):
    """PowerShell 5.1 removes them, and may split the word at a space. As a JSON string, such a text is sent."""
    refused = await shell("start", "order", word, "--id", "o-1")
    assert refused.exit == 2
    assert "has lost its double quotes" in refused.err

    await shell("start", "order", f'"{word}"', "--id", "o-1")

    assert await read_input(shell) == [word]


async def test_plain_words_are_sent_as_typed_and_without_a_warning(shell):
    """Only options name files, so `@` and `-` stay text."""
    words = ["Ada", "007", "@order.json", "-", "", "it's"]

    result = await shell("start", "order", *words, "--id", "o-1")

    assert "warning" not in result.err
    assert await read_input(shell) == words


@loom.workflow
async def echo(ctx, id: str, count: int = 0, price: Decimal = Decimal(0), note: str | None = "") -> str:
    """Show what has arrived."""
    return f"{id!r} {count!r} {price} {note!r}"


@loom.workflow
async def listen(ctx) -> str:
    """Show the message."""
    return repr(await ctx.receive("code", type=str))


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        *((f"start echo '{word}'", f"{word!r} 0 0 ''") for word in ("17", "007", "1e3", "1.10", "true", "null", "[1]")),
        ("start echo '\"17\"' 17 1.10 null", "'17' 17 1.10 None"),
        ("start echo a 007 12345678901234567.89 5", "'a' 7 12345678901234567.89 '5'"),
        ('start echo --input \'{"id": 1.10, "count": 2}\'', "'1.10' 2 0 ''"),
        ("start echo --input '[17, 2]'", "'17' 2 0 ''"),
        ("start echo --input 17", "'17' 0 0 ''"),
        ("send o-1 x --start echo --arg 17", "'17' 0 0 ''"),
        ("send o-1 code 1.10 --start listen", "'1.10'"),
    ],
)
def test_a_parameter_that_is_text_gets_what_was_typed(shell, line, expected):
    """Other parameters get the JSON value."""

    async def run():
        async with Loom() as env:
            shell.store = env.memory
            env.work(echo, listen)
            await shell(*shlex.split(line), "--id", "o-1")
            return (await env.until("o-1", "completed", "blocked")).status, await shell("result", "o-1")

    status, result = run_virtually(run)

    assert (status, result.document) == ("completed", expected)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
async def test_arguments_come_from_files_and_stdin(shell, project, monkeypatch, encoding):
    """They follow the typed ones."""
    (project / "cart.json").write_text('{"city": "Tromsø"}\r\n', encoding)
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO("[2]\n".encode(encoding))))

    await shell("start", "order", "1", "--arg-file", "cart.json", "--arg-file", "-", "--id", "o-1")
    await shell("start", "order", "--input-file", "cart.json", "--id", "o-2")
    await shell("send", "o-3", "paid", "--start", "order", "--arg-file", "cart.json")

    cart = {"city": "Tromsø"}
    assert [await read_input(shell, id) for id in ("o-1", "o-2", "o-3")] == [[1, cart, [2]], cart, [cart]]


async def test_large_files_are_stored_apart_from_the_log(shell, project):
    """They may exceed the limit of an event."""
    (project / "large.json").write_text(LARGE, "utf-8")

    await shell("start", "order", "--arg-file", "large.json", "--id", "o-1")
    await shell.park(await shell.claim("o-1"), MessageWait(id="w1", message=Message(name="paid")))
    await shell("send", "o-1", "paid", "--payload-file", "large.json")

    log = await shell.store.ask(c.ReadEvents(namespace=NAMESPACE, execution_id="o-1"))
    message = next(event for event in log.events if event.kind == "MESSAGE_CONSUMED")
    assert max(len(event.payload) for event in log.events) < 1_000
    assert await read_input(shell) == [json.loads(LARGE)]
    assert (await Values(shell.store.ask, NAMESPACE).read_event(message)).payload.parse()["payload"] == json.loads(
        LARGE
    )


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (None, "cart.json can't be read: No such file"),
        (b" \n", "cart.json is empty"),
        (b'{\n"a": 1,}', "isn't valid JSON: "),
        (b'{"a": 1}\n{"a": 2}', "must contain one JSON value"),
        ('"Tromsø"'.encode("cp1252"), "cart.json isn't UTF-8 text (line 1)"),
    ],
)
async def test_a_file_without_one_json_value_starts_nothing(shell, project, data, message):
    """The message names the file and the cause."""
    if data is not None:
        (project / "cart.json").write_bytes(data)

    result = await shell("start", "order", "--arg-file", "cart.json")

    assert (result.exit, shell.urls) == (2, [])
    assert message in result.err


@pytest.mark.parametrize(
    "words",
    ["start order 1 --input-file a", "start order --input 1 --arg-file a", "send o-1 paid 1 --payload-file a"],
)
async def test_two_sources_for_one_value_are_refused(shell, project, words):
    """One of them would be ignored."""
    (project / "a").write_text("1")

    assert ((await shell(*words.split())).exit, shell.urls) == (2, [])


@pytest.mark.parametrize("words", ["result o-1", "start order --id o-1 --if-exists return --wait"])
async def test_a_large_result_is_printed_instead_of_its_reference(shell, words):
    """Also with --json."""
    await complete(shell, LARGE)

    assert (await shell(*words.split())).out == f"{LARGE}\n"
    assert (await shell(*words.split(), "--json")).document["outcome"] == json.loads(LARGE)


async def test_a_coded_result_needs_the_codec(shell, project):
    """Without it, scripts get the stored form, and people a warning."""
    (project / "secure.py").write_text(CODEC)
    await complete(shell, '"paid"', Zip())

    stored, decoded = await shell("result", "o-1"), await shell("result", "o-1", "--codec", "secure.py:Zip")

    assert (decoded.exit, decoded.out, decoded.err) == (0, '"paid"\n', "")
    assert list(stored.document) == ["loom.coded"]
    assert "warning: the result is printed as it is stored" in stored.err
    assert (await shell("result", "o-1", "--codec", "secure.py")).exit == 2


async def test_arguments_go_through_the_codec(shell, project):
    """No typed word is stored readable."""
    (project / "secure.py").write_text(CODEC)

    await shell("start", "order", "4111111111111111", "--id", "o-1", "--codec", "secure:Zip")

    assert "4111111111111111" not in (await shell("show", "o-1", "--json")).out
    assert await read_input(shell, codec=Zip()) == [4111111111111111]


@pytest.mark.parametrize(
    ("result", "codec", "shown"),
    [(LARGE, None, "(524,300 bytes, stored apart)"), ("1", Zip(), "(coded)")],
    ids=["large", "coded"],
)
async def test_the_timeline_describes_what_stands_for_a_value(shell, result, codec, shown):
    """A reference would look like the result."""
    await complete(shell, result, codec)

    assert (await shell("show", "o-1")).out.endswith(f"EXECUTION_COMPLETED  {shown}\n")


class Terminal(io.StringIO):
    def isatty(self):
        return True


def test_control_characters_in_json_are_escaped_on_a_terminal():
    """The value stays the same, and a pipe gets it as it was written."""
    result = RawJson('["\x9b2J\x7f\u202e",\r"ü می\u200cخواهم"]')
    terminal, pipe = Terminal(), io.StringIO()

    for stream in (terminal, pipe):
        Output(stdout=stream).result(result)

    assert terminal.getvalue() == '["\\u009b2J\\u007f\\u202e","ü می\u200cخواهم"]\n'
    assert json.loads(terminal.getvalue()) == result.parse()
    assert pipe.getvalue() == f"{result}\n"


async def test_commands_write_and_read_values_in_the_folder_of_the_setting(shell, tmp_path, monkeypatch):
    """Without it, `loom result` fails instead of printing the reference."""
    shell.store = MemoryEventStore(shell.clock, limits=Limits(value_bytes=300_000))
    await shell.start("o-1")
    await shell.end(
        "o-1",
        "EXECUTION_COMPLETED",
        await Values(shell.store.ask, NAMESPACE, bucket=Folder(tmp_path)).write(RawJson(LARGE)),
    )

    without = await shell("result", "o-1")
    monkeypatch.setenv("LOOM_LARGE_VALUES", "gs://bucket")
    invalid = await shell("result", "o-1")
    monkeypatch.setenv("LOOM_LARGE_VALUES", str(tmp_path))

    assert (without.exit, without.out, "LOOM_LARGE_VALUES" in without.err) == (1, "", True)
    assert (invalid.exit, "not a folder or a bucket" in invalid.err) == (2, True)
    assert (await shell("result", "o-1")).document == json.loads(LARGE)
    assert (await shell("start", "order", LARGE)).exit == 0
    assert any(file.read_text() == f"[{LARGE}]" for file in tmp_path.glob("default/*"))
