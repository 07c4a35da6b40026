import asyncio

import pytest

import loom
from loom.client.values.storage import Values
from loom.kernel import calls as c
from loom.kernel.model.raw_json import RawJson
from loom.subjects import KeyedCodec, Shredded
from loom.testing import Loom, run_virtually
from loom.worker.warm import Warm

ADA, BOB = "customer-17", "Bob/ü"


class Keys(KeyedCodec):
    """Reverses the bytes, and checks that each value comes back with the subject that it had."""

    def __init__(self):
        self.destroyed, self.encoded, self.is_down = set(), [], False

    def encode_for(self, subject, data):
        self.encoded.append((subject, data))
        return self.key_of(subject) + data[::-1]

    def decode_for(self, subject, data):
        assert data.startswith(self.key_of(subject))
        return data.removeprefix(self.key_of(subject))[::-1]

    def key_of(self, subject):
        if self.is_down:
            raise ConnectionError("the key service is down")
        if subject in self.destroyed:
            raise Shredded(subject)
        return f"<{subject}>".encode()


@loom.step
async def echo(text: str) -> str:
    """Report the text and return it."""
    loom.this_step().report(text)
    return text


@loom.workflow
async def leaf(ctx: loom.Context, text: str) -> str:
    """Add a message to the text."""
    return await echo(text) + await ctx.receive("more", type=str)


@loom.workflow
async def family(ctx: loom.Context, text: str, links: int = 1) -> str:
    """Pass the text through a link, a child and a message."""
    if links:
        ctx.continue_as_new(text, 0)
    child = await ctx.start_child(leaf, text)
    await ctx.send(child.execution_id, "more", "!")
    return await child


@loom.workflow
async def nested(ctx: loom.Context) -> str:
    """Wait for a child that would run on without it."""
    child = await ctx.start_child(leaf.options(on_parent_close="abandon"), "secret")
    return await child


@loom.workflow
async def sender(ctx: loom.Context, to: str) -> str:
    """Send a message, and return what became of it."""
    try:
        await ctx.send(to, "more", "from a workflow")
    except loom.StepFailed as error:
        return error.type_name
    return "sent"


def run(test, *workflows, codec=None, **options):
    """Run the test with a worker, in virtual time."""

    async def main():
        async with Loom(codec=codec or Keys()) as env:
            env.work(leaf, family, nested, sender, *workflows, **options)
            await test(env, env.client, env.client.codec)

    run_virtually(main)


@pytest.mark.parametrize("text", ["secret", "secret" * 100_000], ids=["small", "large"])
def test_all_values_of_children_and_links_get_the_key_of_the_subject(text):
    """Nothing of them is left for the key of `None`."""

    async def test(env, client, keys):
        execution = await client.start(family.options(subject=ADA), text)

        assert await execution.result() == text + "!"
        assert {subject for subject, _ in keys.encoded} == {ADA}
        keys.destroyed.add(ADA)
        with pytest.raises(Shredded, match=ADA):
            await execution.result()

    run(test)


def test_messages_get_the_key_of_their_receiver():
    """Otherwise the end of a sender's key would fail the executions of other subjects."""

    async def test(env, client, keys):
        await client.start(leaf.options(id="a", subject=ADA), "a ")
        await (await client.start(sender.options(subject=BOB), "a")).result()
        await client.send("b", "more", "from a client", start=leaf.options(subject=ADA), args=("b ",))
        await client.start(leaf.options(id="c", subject=ADA), "c ")
        await client.send("c", "more", "from a client", start=leaf.options(subject=BOB), args=("unused",))
        keys.destroyed.add(BOB)

        assert [await client.result(id) for id in "abc"] == ["a from a workflow", "b from a client", "c from a client"]

    run(test)


def test_a_message_to_a_shredded_receiver_only_fails_the_send():
    """The sender can catch that, because its own key is whole."""

    async def test(env, client, keys):
        await client.start(leaf.options(id="a", subject=ADA), "a")
        await env.until("a", "parked")
        keys.destroyed.add(ADA)

        assert await (await client.start(sender.options(subject=BOB), "a")).result() == "Shredded"
        with pytest.raises(Shredded):
            await client.send("a", "more", "text")

    run(test)


def test_shredded_executions_fail_without_a_quarantine_and_pin_nothing():
    """Both can be deleted afterwards."""

    async def test(env, client, keys):
        parent = await client.start(nested.options(subject=ADA))
        await env.until(parent.id, "parked")
        (child,) = [head.execution_id async for head in client.list(workflow="leaf")]
        await env.until(child, "parked")
        keys.destroyed.add(ADA)

        await client.cancel(child)

        for id in (parent.id, child):
            with pytest.raises(loom.ExecutionFailed, match=f"Shredded: the key of {ADA} was destroyed"):
                await client.result(id)
            assert (await client.get(id)).quarantined_at is None
        for id in (child, parent.id):
            await env.memory.ask(c.Delete(namespace=client.namespace, execution_id=id, incarnation="*"))

    run(test)


@pytest.mark.parametrize("use", ["result", "checkpoint", "report"])
def test_a_key_that_ends_during_a_step_is_no_failure_to_retry_or_catch(use):
    """The workflow function would clean up with values that nobody can record."""
    codec, reached = Keys(), []

    @loom.step
    async def forget() -> str:
        reached.append("step")
        codec.destroyed.add(ADA)
        if use == "checkpoint":
            await loom.this_step().checkpoint.put(b"half")
        if use == "report":
            loom.this_step().report("half")
            await asyncio.sleep(5)
        return "secret"

    @loom.workflow
    async def catching(ctx: loom.Context) -> None:
        try:
            await forget()
        except Exception:
            reached.append("handler")

    async def test(env, client, keys):
        with pytest.raises(loom.ExecutionFailed) as failed:
            await (await client.start(catching.options(subject=ADA))).result()

        assert (failed.value.type_name, reached) == ("Shredded", ["step"])

    run(test, catching, codec=codec)


def test_an_outage_of_the_key_service_fails_nothing():
    """Only `Shredded` is final."""

    async def test(env, client, keys):
        await client.send("a", "more", "!", start=leaf.options(subject=ADA, delay=1), args=("a",))
        keys.is_down = True
        await asyncio.sleep(5)
        assert not (await client.get("a")).ended

        keys.is_down = False

        assert await client.result("a") == "a!"

    run(test)


def test_values_without_a_subject_are_stored_as_an_ordinary_codec_stores_them():
    """So a keyed codec can replace one. Bytes that look like a label stay data."""

    class Unchanged(KeyedCodec):
        def encode_for(self, subject, data):
            return data

        def decode_for(self, subject, data):
            assert subject is None
            return data

    codec, look_alike = Unchanged(), Unchanged().encode(b"data", ADA)

    assert codec.encode(b"data") == codec.decode(b"data") == b"data"
    assert codec.decode(codec.encode(look_alike)) == look_alike


# --- warm executions --------------------------------------------------------------------------------------------------

WARM = Warm(events_min=0, age_ms=None)


def make_letter(effects):
    """Return a workflow that gets an address, sleeps twice, and mails it. `effects` also has each of its replays."""

    @loom.step
    async def look_up(text: str, padding: int) -> str:
        return text + " " * padding

    @loom.step
    async def mail(address: str) -> None:
        effects.append(address.strip())

    @loom.workflow
    async def letter(ctx: loom.Context, source: str, address: str) -> None:
        effects.append("replay")
        if source == "attached":
            address = await (await ctx.attach("other"))
        elif source != "input":
            address = await look_up(address, 300_000 if source == "large" else 0)
        await ctx.sleep(60)
        await ctx.sleep(60)
        await mail(address)

    return letter


async def start_letter(client, letter, source):
    """Start it so that only the value from `source` has Ada's key. Without a codec, a client stores plain input."""
    await client.send("other", "more", "", start=leaf.options(subject=ADA), args=("ada@x.org",))
    starter = client if source in ("input", "attached") else loom.Client(client.store)
    subject = BOB if source == "attached" else ADA
    await starter.start(letter.options(id="w", subject=subject), source, "ada@x.org")
    await asyncio.sleep(90)


@pytest.mark.parametrize("warm", [None, WARM], ids=["cold", "warm"])
@pytest.mark.parametrize("source", ["input", "result", "large", "attached"])
def test_no_step_gets_a_value_whose_key_was_destroyed_during_a_park(source, warm):
    """Warm and cold end alike."""
    letter = make_letter(effects := [])

    async def test(env, client, keys):
        await start_letter(client, letter, source)
        keys.destroyed.add(ADA)

        await env.until("w", "completed", "failed")
        assert "ada@x.org" not in effects
        with pytest.raises(loom.ExecutionFailed, match=f"Shredded: the key of {ADA} was destroyed"):
            await client.result("w")

    run(test, letter, warm=warm)


def test_a_warm_execution_also_waits_for_a_key_service_that_is_down():
    """It then goes on as a cold one does."""
    letter = make_letter(effects := [])

    async def test(env, client, keys):
        await start_letter(client, letter, "input")
        keys.is_down = True
        await asyncio.sleep(35)
        assert "ada@x.org" not in effects

        keys.is_down = False

        await client.result("w")
        assert effects.count("ada@x.org") == 1

    run(test, letter, warm=WARM)


def test_an_execution_stays_warm_while_its_own_keys_are_whole():
    """A test may also end after it has destroyed the key of a warm one."""
    letter = make_letter(effects := [])

    async def test(env, client, keys):
        keys.destroyed.add(BOB)

        await start_letter(client, letter, "input")

        assert effects == ["replay"]
        keys.destroyed.add(ADA)

    run(test, letter, warm=WARM)


def test_a_large_value_that_was_just_written_needs_its_key_too():
    """Its writer reads it without asking the store."""

    async def test(env, client, keys):
        values = Values(env.memory.ask, client.namespace, keys, ADA)
        marker = await values.write(RawJson.of("secret" * 100_000))
        keys.destroyed.add(ADA)

        with pytest.raises(Shredded):
            await values.read(marker)

    run(test)
