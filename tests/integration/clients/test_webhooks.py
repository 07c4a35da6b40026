"""Signed starts, at an event store that needs a key for everything else."""

import asyncio
import json
import re
import time
from base64 import b64encode
from contextlib import asynccontextmanager
from urllib.parse import urlencode

import httpx
import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

import loom
from loom.errors import Invalid
from loom.kernel import calls as c
from loom.stores.memory import MemoryEventStore
from loom_event_store.app import build_service
from loom_event_store.settings import EventStoreSettings
from loom_event_store.webhooks import pieces, route, signatures
from loom_event_store.webhooks.settings import read_webhooks
from loom_servicekit.access.gate import Gate
from loom_servicekit.bus.in_process import InProcessBus
from loom_servicekit.http.forms import split_form
from loom_servicekit.process.app import create_app
from loom_servicekit.settings import SettingsError, read_settings
from tests.fixtures.doubles.webhooks import OTHER_SECRET, SECRET, WEBHOOKS, list_forgeries, sign
from tests.fixtures.served_store import run_worker

PROVIDERS = [name for name, provider in signatures.PROVIDERS.items() if not provider.shows_responses]
BODY = b'{"id": "evt_1", "cents": 900}'


@loom.workflow
async def receive(ctx, event):
    """Return the only argument."""
    return event


def read(webhooks, **environ):
    """Return the settings with this LOOM_WEBHOOKS."""
    return read_settings(EventStoreSettings, {"LOOM_DEV": "1", "LOOM_WEBHOOKS": webhooks, **environ})


class Door:
    """An event store at which no key is valid."""

    def __init__(self, webhooks=WEBHOOKS, store=None, **environ):
        self.store = store or MemoryEventStore()
        service = build_service(read(webhooks, **environ), store=self.store, bus=InProcessBus())
        self._transport = httpx.ASGITransport(create_app([service], gate=Gate(None, None, rate=1)))

    async def post(self, name, body=BODY, headers=None):
        """Send a delivery, by default with the right signature."""
        headers = sign(name, body) if headers is None else headers
        async with httpx.AsyncClient(transport=self._transport) as http:
            return await http.post(f"http://loom/v1/webhooks/{name}", content=body, headers=headers)

    async def deliver(self, *request):
        """Return the id of an accepted delivery."""
        response = await self.post(*request)
        assert (response.status_code, list(response.json())) == (202, ["id"]), response.text
        return response.json()["id"]

    async def list_heads(self, namespace="default"):
        return (await self.store.ask(c.ListExecutions(namespace=namespace))).items

    @asynccontextmanager
    async def work(self):
        """Run a worker, and yield a client."""
        async with run_worker(self.store, [receive], poll_wait_ms=20):
            yield loom.Client(self.store)


async def test_the_whole_body_is_the_only_argument():
    """The media type isn't signed, so it doesn't count. Data that looks like one of Loom's markers stays data."""
    large, marker = {"text": "ü" * 300_000}, {"loom.coded": "AAAA"}
    cases = [
        *((provider, BODY, json.loads(BODY)) for provider in PROVIDERS),
        ("github", b"[1, 2]", [1, 2]),
        ("github", b'"a=b"', "a=b"),
        ("github", b"", None),
        ("github", b"\xef\xbb\xbf{}\r\n", {}),
        ("github", json.dumps(large).encode(), large),
        ("github", b'{"loom.coded":"AAAA"}', marker),
        ("github", urlencode({"payload": '{"title": "1 + 1 & ü"}'}).encode(), {"title": "1 + 1 & ü"}),
        ("stripe", b"payload=%7B%7D", {"payload": "{}"}),
        ("stripe", b"to=a+b&tag=1&tag=%C3%BC&note=", {"to": "a b", "tag": ["1", "ü"], "note": ""}),
    ]
    door = Door()

    ids = [await door.deliver(name, body, sign(name, body) | {"Content-Type": "text/xml"}) for name, body, _ in cases]

    async with door.work() as client:
        assert [await client.result(id, timeout=30) for id in ids] == [argument for _, _, argument in cases]


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize("body", [b'{"a": ', b"1, 2", b"1], [2", b"\xff", b"a=%FF", b"payload=x", b'<a b="c"/>'])
async def test_a_body_that_is_neither_json_nor_a_form_is_refused(body):
    """It must not become a second argument, or a form by chance."""
    door = Door()

    assert (await door.post("github", body)).status_code == 400
    assert await door.list_heads() == ()


def test_pieces_are_json_exactly_if_the_whole_is(monkeypatch):
    """Each comma ends a piece here. The texts differ from a valid one by a character."""
    monkeypatch.setattr(pieces, "_PIECE", re.compile(pieces._PIECE.pattern.replace("{1,256}", ""), re.DOTALL))
    valid = r'{"a,]": [1, [], {"b": "\\", "c": [2, "\",{"]}, {}], "d": null}'
    places = [(at, at + skipped) for at in range(len(valid) + 1) for skipped in (0, 1)]

    def accepts(check, text):
        try:
            return check(text) is not None
        except (ValueError, Invalid):
            return False

    assert len([*pieces.split_json(valid, 9)]) == 7
    for text in (valid[:at] + new + valid[end:] for at, end in places for new in ["", *'[]{},:"\\0']):
        assert accepts(lambda text: [*pieces.split_json(text, 9)], text) == accepts(json.loads, text), text


def test_a_long_field_is_never_cut_inside_an_escape():
    """The cut falls on each place of a character."""
    fields = [(b"a", b"x" * shift + "ü".encode() * 3_000) for shift in range(6)]

    assert [*split_form(urlencode(fields).encode(), 6)] == fields


async def check_forgeries(provider):
    """Assert that every forgery is refused, and starts nothing."""
    door, forgeries = Door(), list_forgeries(provider, BODY)

    statuses = {who: (await door.post(provider, BODY, headers)).status_code for who, headers in forgeries.items()}

    assert statuses == dict.fromkeys(forgeries, 401)
    assert await door.list_heads() == ()


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("provider", signatures.PROVIDERS)
async def test_a_delivery_without_a_valid_signature_starts_nothing(provider):
    """That includes an old request, where the time is signed."""
    await check_forgeries(provider)


MUTANTS = {
    "every signature fits": (signatures, "_has_match", lambda *_: True),
    "every public key fits": (signatures, "_is_signed", lambda *_: True),
    "no time is too old": (route, "check_time", lambda *_: None),
    "an id may contain a time": (signatures, "_TIME_IN_ID", signatures.re.compile(b"never")),
}


@pytest.mark.exhaustive(every=3)
@pytest.mark.parametrize("name", MUTANTS)
async def test_a_mutant_is_noticed(name, monkeypatch):
    """Each guard refuses a forgery that no other one does."""
    monkeypatch.setattr(*MUTANTS[name])

    with pytest.raises(AssertionError):
        await check_forgeries("standard")


async def test_slack_gets_its_challenge_back_and_empty_responses():
    """Its checks start nothing, and its retry of an event starts nothing new."""
    door, events = Door(), [b'{"event_id": "Ev1"}', b'{"event_id": "Ev1", "again": true}']

    check = await door.post("slack", b'{"type": "url_verification", "challenge": "c1"}')
    await door.post("slack", b"ssl_check=1&token=t")
    responses = [await door.post("slack", body) for body in (*events, b"command=%2Fship", b"payload=%7B%22a%22%3A1%7D")]

    assert (check.status_code, check.json()["challenge"]) == (200, "c1")
    assert {(response.status_code, response.text) for response in responses} == {(200, "")}
    async with door.work() as client:
        results = [await client.result(head.execution_id, timeout=30) for head in await door.list_heads()]
    assert sorted(results, key=str) == [{"a": 1}, {"command": "/ship"}, {"event_id": "Ev1"}]


async def test_retries_get_the_first_execution():
    """A retry has a new time and may have other bytes. GitHub's id of a delivery isn't signed, so it doesn't count."""
    door, changed, other = Door(), b'{"id": "evt_1", "cents": 900, "pending_webhooks": 1}', b'{"id": "evt_2"}'
    first = {name: await door.deliver(name, BODY, sign(name, BODY, age_s=200)) for name in PROVIDERS}

    again = {
        "standard": await door.deliver("standard", changed),
        "stripe": await door.deliver("stripe", changed),
        "github": await door.deliver("github", BODY, sign("github", BODY) | {"X-GitHub-Delivery": "new"}),
    }
    assert (again, len(await door.list_heads())) == (first, 3)

    await door.deliver("standard", BODY, sign("standard", BODY, id="msg_2"))
    await door.deliver("stripe", other)
    await door.deliver("github", other)
    assert len(await door.list_heads()) == 6


async def test_a_retry_starts_nothing_after_a_change_of_the_settings_a_rerun_or_a_deletion():
    """An error would make the provider try for days."""
    door = Door()
    at = {"namespace": "default", "execution_id": (id := await door.deliver("stripe"))}

    assert await Door(WEBHOOKS.replace("receive", "settle"), door.store).deliver("stripe") == id
    await door.store.ask(c.Terminate(**at, incarnation="*"))
    await door.store.ask(c.Rerun(**at, incarnation="*", batch_id="again"))
    assert await door.deliver("stripe") == id
    await door.store.ask(c.Terminate(**at, incarnation="*"))
    await door.store.ask(c.Delete(**at, incarnation="*"))
    assert await door.deliver("stripe") == id
    assert (await door.store.ask(c.ReadHead(**at))).status == "deleted"


@pytest.mark.parametrize("provider", PROVIDERS)
async def test_secrets_rotate_on_either_side(provider, tmp_path):
    """The file is as an editor on Windows saves it."""
    (tmp_path / "secrets").write_text(f"\ufeff{OTHER_SECRET}\r\n\r\n{SECRET}\r\n", "utf-8")
    both = Door(WEBHOOKS.replace(f'secret = "{SECRET}"', f'secret_file = "{tmp_path}/secrets"'))

    ids = {await both.deliver(provider, BODY, sign(provider, BODY, secret)) for secret in (SECRET, OTHER_SECRET)}
    if provider != "github":  # which only signs with one
        ids.add(await Door().deliver(provider, BODY, sign(provider, BODY, OTHER_SECRET, SECRET, OTHER_SECRET)))

    assert len(ids) == 1


async def test_standard_webhooks_may_have_a_public_key_or_the_headers_of_svix():
    """The public key must not work as a shared secret, because everybody may know it."""
    private, at = Ed25519PrivateKey.generate(), int(time.time())
    public = b64encode(private.public_key().public_bytes_raw()).decode()
    signature = b64encode(private.sign(f"msg_1.{at}.".encode() + BODY)).decode()
    headers = {"webhook-id": "msg_1", "webhook-timestamp": str(at), "webhook-signature": f"v1a,A v1a,{signature}"}
    door = Door(WEBHOOKS.replace(SECRET, f"whpk_{public}"))
    svix = {name.replace("webhook", "svix"): text for name, text in sign("standard", BODY).items()}

    assert await door.deliver("standard", BODY, headers) == await Door().deliver("standard", BODY, svix)
    assert (await door.post("standard", b"{}", headers)).status_code == 401
    assert (await door.post("standard", BODY, sign("standard", BODY, public))).status_code == 401


async def test_a_ping_starts_nothing():
    """Its body shows it. The header with the event's name isn't signed, and must not make a delivery vanish."""
    door = Door()

    ping = await door.post("github", b'{"zen": "Be calm.", "hook_id": 1, "hook": {}}')
    assert (ping.status_code, ping.json(), await door.list_heads()) == (200, {"id": None}, ())

    await door.deliver("github", b'{"hook_id": 1}', sign("github", b'{"hook_id": 1}') | {"X-GitHub-Event": "ping"})


async def test_only_the_settings_choose_what_starts():
    """Without them the route is closed."""
    door = Door(WEBHOOKS.replace('"receive"', '"settle@2", namespace = "shop", queue = "money"'))

    with_query = await door.post("stripe?queue=other", BODY, sign("stripe", BODY))
    unknown, closed = await door.post("other"), await Door("").post("stripe")
    await door.deliver("stripe")

    assert (with_query.status_code, unknown.status_code, closed.status_code) == (400, 404, 404)
    assert [(head.workflow_key, head.queue) for head in await door.list_heads("shop")] == [("settle@2", "money")]


async def test_deliveries_only_hold_memory_for_what_has_arrived():
    """Senders who announce a body take nothing from others, and those who send one get a limit."""
    small = dict.fromkeys(("LOOM_LIMITS_TRANSCRIPT_BYTES", "LOOM_LIMITS_VALUE_BYTES", "LOOM_BODIES_BYTES"), "4000000")
    door, sent, go_on = Door(**small), asyncio.Queue(), asyncio.Event()

    async def send_slowly(size):
        yield b" " * size
        sent.put_nowait(size)
        await go_on.wait()

    async def begin(size):
        task = asyncio.create_task(door.post("github", send_slowly(size), {"Content-Length": "4000000"}))
        await sent.get()
        return task

    slow = [await begin(1) for _ in range(5)]
    await door.deliver("github", BODY + b" " * 2_000_000)
    slow.append(await begin(3_000_000))
    assert (await door.post("github", BODY + b" " * 2_000_000)).json()["code"] == "busy"

    go_on.set()
    await asyncio.gather(*slow)
    await door.deliver("github", BODY + b" " * 3_000_000)


@pytest.mark.exhaustive(every=5)
@pytest.mark.parametrize(
    ("text", "fault"),
    [
        ("/etc/hunter2", "isn't valid TOML (at line 1, column 1)"),
        ('a = {secret = hunter2"}', "isn't valid TOML (at line 1, column 15)"),
        ('secret = "hunter2"', "each webhook needs a table"),
        ('"a/b" = {}', "the name of a webhook must be"),
        ('a = {secrets = "hunter2"}', "in a, 'secrets' is unknown"),
        ('a = {provider = "hunter2"}', "in a, `provider` must be standard or github or stripe"),
        ('a = {provider = "github", secret = "hunter2"}', "in a, `workflow` must be"),
        ('a = {provider = "github", workflow = "w"}', "a secret is missing or empty"),
        ('a = {provider = "github", workflow = "w", secret = ["hunter2", " "]}', "a secret is missing or empty"),
        ('a = {provider = "github", workflow = "w", secret = 17}', "`secret` must be a text"),
        ('a = {provider = "github", workflow = "w", secret_file = "hunter2"}', "`secret_file` can't be read"),
        ('a = {provider = "standard", workflow = "w", secret = "hunter2!"}', "each secret must be whsec_"),
        ('a = {provider = "standard", workflow = "w", secret = "whsec_"}', "each secret must be whsec_"),
    ],
)
def test_a_fault_in_the_settings_is_named_without_any_value(text, fault):
    """With an empty secret, everybody could sign."""
    with pytest.raises(SettingsError, match=r"^LOOM_WEBHOOKS: ") as raised:
        read(text)

    assert fault in str(raised.value)
    assert "hunter2" not in str(raised.value)


def test_printed_settings_have_no_secret():
    """They may end up in a log or a traceback."""
    settings = read(WEBHOOKS)

    assert [text for text in (SECRET, "testtest") if text in repr(settings) + repr(settings.webhooks)] == []


def test_two_webhooks_only_share_a_secret_if_both_say_so():
    """One of them may be in the middle of a rotation."""

    def read(first="", second=""):
        return read_webhooks(
            f'a = {{provider = "github", workflow = "pay", secret = "hunter2"{first}}}\n'
            f'b = {{provider = "github", workflow = "refund", secret = ["new", "hunter2"]{second}}}'
        )

    declared = ", shares_secret = true"
    for options in ((), (declared,)):
        with pytest.raises(ValueError, match="a and b have the same secret") as raised:
            read(*options)
        assert "hunter2" not in str(raised.value)

    assert len(read(declared, declared)) == 2
